package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import io.gossip.seed.SeedEntry;
import io.gossip.seed.SeedSource;
import io.gossip.swim.Seed;
import io.gossip.swim.SwimReport.SeedReport;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SeedSourcesTest {

  private static class Directory implements SeedSource {
    final Set<String> entries = ConcurrentHashMap.newKeySet();

    @Override
    public List<SeedEntry> list() {
      return entries.stream().map(SeedEntry::parse).toList();
    }

    @Override
    public void register(SeedEntry self) {
      entries.add(self.toString());
    }

    @Override
    public void deregister(SeedEntry self) {
      entries.remove(self.toString());
    }
  }

  @AutoClose private final LoopbackNodes nodes = new LoopbackNodes();
  private final Directory directory = new Directory();

  @Test
  void nodeHasOneEntryWhileItRunsAlsoAfterANewStart() {
    GossipNode a = start("a", directory);
    GossipNode b = start("b", directory);
    nodes.awaitCluster();
    b.stop();
    await().until(() -> directory.entries.equals(Set.of(entry(a))));
    b.start();
    await().until(() -> directory.entries.equals(Set.of(entry(a), entry(b))));
    nodes.awaitCluster();
  }

  @Test
  void sourcesThatHangOrThrowHoldUpNeitherAnotherNorTheStop() {
    CompletableFuture<List<SeedEntry>> never = new CompletableFuture<>();
    SeedSource throwing =
        () -> {
          throw new NoClassDefFoundError("driver");
        };
    try {
      start("a", directory);
      GossipNode b = start("b", never::get, throwing, directory);
      nodes.awaitCluster();
      b.close();
      await().until(() -> directory.entries.size() == 1);
    } finally {
      never.complete(List.of());
    }
  }

  @Test
  @Tag("slow")
  void aSourceWhoseCallNeverEndsIsAskedAgain() {
    CompletableFuture<List<SeedEntry>> never = new CompletableFuture<>();
    AtomicBoolean isFirst = new AtomicBoolean(true);
    try {
      start("a", directory);

      GossipNode b = start("b", () -> isFirst.getAndSet(false) ? never.get() : directory.list());

      assertThat(b.joined()).succeedsWithin(Duration.ofSeconds(40));
    } finally {
      never.complete(List.of());
    }
  }

  @Test
  void changingSeedsReplaceTheFirstOnes() {
    List<Seed> later = nodes.seed(start("a"));
    GossipNode b =
        nodes.start(
            "b",
            builder ->
                builder.changingSeeds(
                    List.of(new Seed("127.0.0.1", 1)), () -> List.of(SeedEntry.of(later.get(0)))));
    nodes.awaitCluster();
    assertThat(b.report().toCompletableFuture().join().swim().seeds())
        .extracting(SeedReport::seed)
        .isEqualTo(later);
  }

  @Test
  void storedTextOfAnEntryStaysTheSame() {
    SeedEntry entry = new SeedEntry(new Seed("fd00::1", 7000), -2);
    assertThat(entry).hasToString("fffffffffffffffe@[fd00::1]:7000");
    assertThat(SeedEntry.parse("fffffffffffffffe@[fd00::1]:7000\r\n")).isEqualTo(entry);
    assertThat(SeedEntry.parse("shop"))
        .isEqualTo(SeedEntry.of(new Seed("shop", GossipNode.DEFAULT_PORT)));
    assertThatIllegalArgumentException().isThrownBy(() -> SeedEntry.parse("1@shop"));
  }

  private GossipNode start(String name, SeedSource... sources) {
    return nodes.start(name, builder -> builder.seeds(List.of()).seedSources(List.of(sources)));
  }

  private static String entry(GossipNode node) {
    return SeedEntry.of(node.members().self()).toString();
  }
}
