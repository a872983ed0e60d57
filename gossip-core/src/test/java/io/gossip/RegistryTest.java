package io.gossip;

import static io.gossip.LoopbackNodes.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.membership.Member;
import io.gossip.registry.Lease;
import io.gossip.registry.WriteResult;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Leases and requests for a status on real sockets. */
class RegistryTest {
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final Duration LEASE = Duration.ofMinutes(5);
  private static final Map<String, String> FIELDS = Map.of("host", "語".repeat(3_000));

  private final LoopbackNodes nodes = new LoopbackNodes();

  @AfterEach
  void stop() {
    nodes.close();
  }

  @Test
  void laterMemberGetsLargeLeasesWithTheirNotesAndKeepsThemInItsNextRun() {
    GossipNode a = nodes.start("a");
    a.leases().keep(doubted -> List.of());
    for (int i = 0; i < 300; i++) {
      assertResult(a.leases().put("k" + i, FIELDS, LEASE), WriteResult.DONE);
    }
    assertResult(a.leases().note("k1", Map.of("by", "ops")), WriteResult.DONE);

    GossipNode b = nodes.start("b");
    until(() -> !b.leases().heldFor().isZero());
    assertThat(b.leases().all())
        .hasSize(300)
        .isSameAs(b.leases().all())
        .allMatch(each -> each.fields().equals(FIELDS));
    assertThat(b.leases().find("k1").map(Lease::note)).contains(Map.of("by", "ops"));

    b.stop();
    assertResult(b.leases().remove("k1"), WriteResult.BUSY);
    b.start();
    assertThat(b.leases().all()).hasSize(300);
    until(() -> b.leases().find("k1").isPresent());
    assertResult(b.leases().remove("k1"), WriteResult.DONE);
    until(() -> a.leases().all().size() == 299);
  }

  @Test
  void newMemberDoesNotWaitForLeasesThatAreExpiring() {
    GossipNode a = nodes.start("a");
    a.leases().keep(doubted -> List.of());
    assertResult(a.leases().put("k", FIELDS, Duration.ofSeconds(1)), WriteResult.DONE);
    until(() -> "1".equals(a.state().get("gossip.leases")));

    until(() -> "0".equals(a.state().get("gossip.leases")));
    assertThat(a.leases().all()).hasSize(1);
  }

  @Test
  void memberThatHasHadAllLeasesAwaitsNoneWhenTheLastOneEnds() {
    GossipNode a = nodes.start("a");
    GossipNode slowKeeper = nodes.start("b");
    nodes.awaitCluster();
    slowKeeper.update(Map.of("gossip.leases", "1"));
    until(() -> a.leases().isAwaited());
    assertResult(slowKeeper.leases().put("k", FIELDS, LEASE), WriteResult.DONE);
    until(() -> !a.leases().isAwaited());

    assertResult(a.leases().remove("k"), WriteResult.DONE);

    assertThat(a.leases().isAwaited()).isFalse();
  }

  @Test
  void onlyTheAuthorityRegistersAndSetsAStatus() {
    AuthorityKey key = AuthorityKey.generate();
    GossipNode holder = nodes.start("holder", builder -> builder.registryAuthority(key.holder()));
    GossipNode other = nodes.start("other", builder -> builder.registryAuthority(key.others()));
    GossipNode rogue = nodes.start("rogue");
    List<String> taken = new CopyOnWriteArrayList<>();
    other.statusRequests().subscribe(Set.of("DOWN"), (status, origin) -> taken.add(origin));
    nodes.awaitCluster();
    Member target = other.members().self();

    assertResult(rogue.leases().put("forged", FIELDS, LEASE), WriteResult.UNCONFIRMED);
    assertResult(rogue.statusRequests().ask(target, "DOWN", "rogue"), WriteResult.REFUSED);
    assertResult(holder.leases().put("signed", FIELDS, LEASE), WriteResult.DONE);
    assertResult(holder.statusRequests().ask(target, "ASLEEP", "holder"), WriteResult.REFUSED);
    assertResult(holder.statusRequests().ask(target, "DOWN", "holder"), WriteResult.DONE);

    until(() -> !taken.isEmpty() && !other.leases().all().isEmpty());
    assertThat(taken).containsExactly("holder");
    assertThat(other.leases().all()).extracting(Lease::key).containsExactly("signed");
    assertThatThrownBy(() -> other.leases().remove("signed"))
        .hasMessageContaining("only the public key of gossip.registry.authority");
  }

  @Test
  void leaseThatMembersWouldRefuseNamesTheLimit() {
    Leases leases = nodes.start("a").leases();
    assertThatThrownBy(() -> leases.put("k", Map.of("a", "x".repeat(40_000)), LEASE))
        .hasMessageContaining("32768 bytes");
    assertThatThrownBy(() -> leases.put("k".repeat(1_025), FIELDS, LEASE))
        .hasMessageContaining("1024 bytes");
    assertThatThrownBy(() -> leases.note("k", FIELDS)).hasMessageContaining("1024 bytes");
    assertThatThrownBy(() -> leases.put("k", FIELDS, Duration.ZERO))
        .hasMessageContaining("a second");
  }

  private static void assertResult(CompletionStage<WriteResult> write, WriteResult expected) {
    assertThat(write).succeedsWithin(PATIENCE).isEqualTo(expected);
  }
}
