package io.gossip.spring.cache;

import static io.gossip.spring.cache.CachePair.cache;
import static io.gossip.spring.cache.CachePair.keys;
import static io.gossip.spring.cache.CachePair.prices;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.message.MessageRefusedException;
import io.gossip.message.MissedMessages;
import io.gossip.spring.Cluster;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.SimpleKey;

@ExtendWith(OutputCaptureExtension.class)
class EvictionsTest {

  private final CachePair pair = CachePair.started("prices");
  private final Cache here = cache(pair.here, "prices");
  private final Cache there = cache(pair.there, "prices");

  enum Size {
    SMALL,
    LARGE {}
  }

  @Test
  void eachKeyEvictsItselfAndNoKeyOfAnotherType() {
    List<Object> keys =
        List.of(
            "7",
            7,
            7L,
            (short) 7,
            (byte) 7,
            7.0,
            7f,
            '7',
            BigInteger.valueOf(7),
            new BigDecimal("7"),
            new BigDecimal("7.0"),
            true,
            "",
            "ü€\0\ud800",
            new UUID(7, 7),
            Size.LARGE,
            "LARGE",
            SimpleKey.EMPTY,
            new SimpleKey("a", "b"),
            new SimpleKey("a2:sb"),
            new SimpleKey("", 7),
            new SimpleKey(null, 7),
            new SimpleKey(TimeUnit.DAYS, 7L));
    keys.forEach(key -> there.put(key, 1));
    for (int index = 0; index < keys.size(); index++) {
      here.evict(keys.get(index));
      assertThat(keys(there)).isEqualTo(Set.copyOf(keys.subList(index + 1, keys.size())));
      pair.passSecond();
    }
    assertThat(pair.there.counts().clears(CacheCounts.Clear.KEY)).isZero();
  }

  @Test
  void otherKeysClearTheOthersAndAreLoggedOnce(CapturedOutput output) {
    here.put("apple", 1);
    for (Object key : List.of(new AtomicLong(), new SimpleKey(1, new AtomicLong()))) {
      there.put("apple", 1);
      here.evict(key);
      assertThat(keys(there)).isEmpty();
    }
    assertThat(keys(here)).containsExactly("apple");
    assertThat(output.getAll()).containsOnlyOnce("clear the whole cache 'prices'");
  }

  @Test
  void unreadableKeysAndMessagesClear() {
    for (String key :
        List.of("", "?", "ix", "c", "k9:s", "k-3:", "kx", "#", "#zz", "e", "ecom.example.Size/A")) {
      there.put("apple", 1);
      pair.deliver(false, Eviction.MESSAGE, Eviction.write(prices(key)));
      assertThat(keys(there)).as(key).isEmpty();
    }
    there.put("apple", 1);
    pair.deliver(false, Eviction.MESSAGE, new byte[] {0, 9, 1});
    assertThat(keys(there)).isEmpty();
  }

  @Test
  void theBytesOfAMessageStayAsOtherVersionsReadThem() {
    assertThat(Eviction.write(List.of(new Eviction("a", List.of("l7")), Eviction.clear("b"))))
        .containsExactly(0, 1, 'a', 1, 0, 2, 'l', '7', 0, 1, 'b', 0);
  }

  @Test
  void ownMessagesAndThoseAboutOtherThingsChangeNothing() {
    there.put("apple", 1);
    pair.deliver(true, Eviction.MESSAGE, Eviction.write(prices()));
    pair.deliver(false, "other", Eviction.write(prices()));
    pair.deliver(false, Eviction.MESSAGE, Eviction.write(List.of(Eviction.clear("users"))));
    assertThat(keys(there)).containsExactly("apple");
  }

  @Test
  void everyWayToEvictIsToldAndNoWayToStore() {
    here.put("a", 1);
    here.putIfAbsent("b", 1);
    here.get("c", () -> 1);
    cache(pair.here, "unlisted").clear();
    assertThat(here.evictIfPresent("absent")).isFalse();
    assertThat(here.invalidate()).isTrue();
    here.clear();
    assertThat(pair.published).containsExactly(prices("sabsent"), prices(), prices());
  }

  @Test
  void putThatReplacesAValueWarnsOnce(CapturedOutput output) {
    here.put("a", 1);
    assertThat(output).doesNotContain("call evict before put");
    List.of(2, 3).forEach(value -> here.put("a", value));
    assertThat(output.getAll()).containsOnlyOnce("call evict before put");
  }

  @Test
  void instancesThatEachClearAndRefillACacheAreWarnedOnce(CapturedOutput output) {
    there.put("warmed", 1);
    here.invalidate();
    assertThat(output).doesNotContain("empty each other");

    there.invalidate();
    there.put("a", 1);
    here.invalidate();
    here.invalidate();

    assertThat(keys(there)).isEmpty();
    assertThat(output.getAll()).containsOnlyOnce("empty each other");
  }

  @Test
  void missedMessagesClear() {
    there.put("apple", 1);
    pair.receiver.onMissed(new MissedMessages(MissedMessages.Reason.AWAY, null, 0));
    assertThat(keys(there)).isEmpty();
  }

  @Test
  void floodEvictsJustItsKeysAtOnce() {
    IntStream.rangeClosed(0, 10_000).forEach(key -> there.put(key, 1));
    IntStream.range(0, 10_000).forEach(here::evict);
    assertThat(keys(there)).containsExactly(10_000);
  }

  @Test
  void refusedEvictionsAreToldLaterInOneMessage() {
    pair.refusals.add(MessageRefusedException.Reason.TOO_MANY);
    List.of("a", "b", "a").forEach(here::evict);
    pair.passSecond();
    assertThat(pair.published).containsExactly(prices("sa", "sb"));
  }

  @Test
  void evictionsBeforeTheStartAreToldThenInMessagesThatFit() {
    CachePair early = new CachePair("a");
    Cache sending = cache(early.here, "a");
    Cache receiving = cache(early.there, "a");
    receiving.put("stays", 1);
    for (int i = 0; i < 2_000; i++) {
      String key = i + "€".repeat(i < 1_000 ? 0 : 500);
      receiving.put(key, 1);
      sending.evict(key);
    }
    early.here.sender().start(early);
    assertThat(keys(receiving)).containsExactly("stays");
  }

  @Test
  void aShutdownWaitsUntilTheLastEvictionsAreAccepted() {
    pair.refusals.add(MessageRefusedException.Reason.TOO_MANY);
    here.evict("a");
    pair.refusals.add(MessageRefusedException.Reason.TOO_MANY);
    pair.here.sender().stop(Cluster.PATIENCE);
    assertThat(pair.published).containsExactly(prices("sa"));
  }

  @Test
  void whatAShutdownCannotTellIsLoggedAndToldAtTheNextStart(CapturedOutput output) {
    pair.refusals.add(MessageRefusedException.Reason.TOO_MANY);
    here.evict("a");
    pair.refusals.add(MessageRefusedException.Reason.TOO_MANY);
    pair.here.sender().stop(Duration.ZERO);
    pair.passSecond();
    assertThat(output).contains("evictions from [prices] could not be published");
    assertThat(pair.published).isEmpty();
    pair.here.sender().start(pair);
    assertThat(pair.published).containsExactly(prices("sa"));
  }
}
