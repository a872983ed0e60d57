package io.gossip.spring.cache;

import static io.gossip.spring.cache.CachePair.cache;
import static io.gossip.spring.cache.CachePair.keys;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.ref.WeakReference;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.cache.Cache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.interceptor.SimpleKey;

class StructuredKeysTest {

  record Sku(String shop, int id, TimeUnit unit) {}

  static class LineId {
    private final long order;
    private final String line;
    final Object notCompared = new Object();

    LineId(long order, String line) {
      this.order = order;
      this.line = line;
    }

    String line() {
      return line;
    }

    @Override
    public boolean equals(Object other) {
      if (this == other) {
        return true;
      }
      return other instanceof LineId that
          && order == that.order
          && Objects.equals(line(), that.line());
    }

    @Override
    public int hashCode() {
      return Objects.hash(order, line);
    }
  }

  record Mail(String address) {
    @Override
    public boolean equals(Object other) {
      return other instanceof Mail that && address.equalsIgnoreCase(that.address);
    }

    @Override
    public int hashCode() {
      return address.length();
    }
  }

  record Pair(int a, int b) {
    @Override
    public boolean equals(Object other) {
      return other instanceof Pair that
          && ((a == that.a && b == that.b) || (a == that.b && b == that.a));
    }

    @Override
    public int hashCode() {
      return a + b;
    }
  }

  record IdOrName(int id, String name) {
    @Override
    public boolean equals(Object other) {
      return other instanceof IdOrName that && id == that.id && (id != 0 || name.equals(that.name));
    }

    @Override
    public int hashCode() {
      return id;
    }
  }

  private final CachePair pair = CachePair.started("prices");
  private final Cache here = cache(pair.here, "prices");
  private final Cache there = cache(pair.there, "prices");

  private static Sku sku(int id) {
    return new Sku("north", id, TimeUnit.DAYS);
  }

  static Stream<Function<Integer, Object>> kinds() {
    return Stream.of(
        StructuredKeysTest::sku,
        LocalDate::ofEpochDay,
        id -> new LineId(id, "a"),
        id -> List.of("a", id),
        id -> Map.of("a", Optional.of(id)),
        id -> new SimpleKey(sku(id), null, new int[] {id}),
        id -> id == 1 ? TimeUnit.DAYS : TimeUnit.HOURS,
        id -> "long".repeat(30_000) + id);
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void keyEvictsJustItsEntryAndNoNameOfAClassTravels(Function<Integer, Object> key) {
    List.of(1, 2).forEach(id -> there.put(key.apply(id), id));

    here.evict(key.apply(1));

    assertThat(keys(there)).containsExactly(key.apply(2));
    assertThat(pair.published.get(0).get(0).keys().get(0)).matches("#[0-9a-f]+");
  }

  @Test
  void equalKeysAreEvictedHoweverTheyDiffer() {
    Map<Object, Object> equalKeys =
        Map.of(
            new Mail("A"),
            new Mail("a"),
            new Pair(1, 2),
            new Pair(2, 1),
            new IdOrName(1, "a"),
            new IdOrName(1, "b"),
            new LinkedHashSet<>(List.of(2, 1)),
            new TreeSet<>(List.of(1, 2)),
            new LineId(1, "a") {},
            new LineId(1, "a"));
    equalKeys.forEach((stored, evicted) -> {
      there.put(stored, 1);
      here.evict(evicted);
      assertThat(keys(there)).isEmpty();
    });
  }

  @Test
  void setWithAComparatorIsEvictedByAnEqualOneWithout() {
    Set<String> sorted = new TreeSet<>(Comparator.reverseOrder());
    sorted.add("x");
    there.put(sorted, 1);
    here.evict(Set.of("x"));
    assertThat(keys(there)).isEmpty();
  }

  @Test
  void anotherVersionOfTheClassClears() {
    there.put(sku(1), 1);
    pair.there.apply(
        new Eviction(
            "prices",
            List.of(new KeyHash(7, Set.of(KeyHash.Shape.of(Sku.class, List.of())), null).text())));
    assertThat(keys(there)).isEmpty();
  }

  @Test
  void hashStaysAsOtherVersionsComputeIt() {
    assertThat(KeyHash.of(List.of(sku(1), Set.of(1.5), LocalDate.EPOCH)).text())
        .isEqualTo("#bff8d075be6b8b043c3547c65077193b0001444200000001");
  }

  @Test
  void loadThatAnEvictionOvertakesIsNotStored() {
    assertThat(there.get(sku(1))).isNull();
    here.evict(sku(1));
    there.put(sku(1), "old");
    assertThat(keys(there)).isEmpty();
  }

  @Test
  void valueThatWasPutIntoTheNativeCacheIsNotServedAfterItsEviction() {
    ((ConcurrentMapCache) there).getNativeCache().putAll(Map.of(sku(1), "old", sku(2), "kept"));
    here.evict(sku(1));
    assertThat(there.get(sku(1))).isNull();
    assertThat(there.get(sku(2), String.class)).isEqualTo("kept");
  }

  @Test
  void clearLetsGoOfTheKeys() {
    there.put(sku(1), 1);
    WeakReference<Object> kept = new WeakReference<>(keys(there).iterator().next());

    here.clear();

    await()
        .until(() -> {
          System.gc();
          return kept.get() == null;
        });
    there.put(sku(1), 2);
    here.evict(sku(1));
    assertThat(keys(there)).isEmpty();
  }

  @Test
  void indexForgetsOnlyWhatTheCacheHasDropped() {
    KeyIndex index = new KeyIndex();
    IntStream.range(0, 2_000).forEach(key -> index.add(key, key, each -> each.equals(1)));
    assertThat(index.find(0)).isEmpty();
    assertThat(index.find(1)).containsExactly(1);
  }
}
