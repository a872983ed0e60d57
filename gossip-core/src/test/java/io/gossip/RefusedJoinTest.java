package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.crypto.Key;
import io.gossip.crypto.Keyring;
import io.gossip.membership.AddressText;
import io.gossip.netty.Encryption;
import io.gossip.netty.Refusals;
import io.gossip.swim.SwimReport;
import io.gossip.swim.SwimStats;
import java.security.SecureRandom;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What both sides say when a seed refuses a node, and that their advice helps. */
@Timeout(60)
class RefusedJoinTest {
  private static final Key KEY = Key.random(new SecureRandom());

  private final LoopbackNodes nodes = new LoopbackNodes();

  @AfterEach
  void stopNodes() {
    nodes.close();
  }

  @Test
  void seedNamesBothClustersAndDoesNotTellItsOwn() {
    GossipNode seed = nodes.start("a");
    GossipNode joiner = nodes.start("b", node -> node.cluster("other\nshop"));
    awaitProblem(joiner, "of another cluster than", "gossip.cluster-name");
    assertThat(problem(joiner)).doesNotContain("loopback-test", "key");
    awaitRefusal(
        seed, Refusals.Reason.CLUSTER, "it is of cluster 'other shop', this is 'loopback-test'");
    assertThat(seed.stats().dropped(SwimStats.Drop.CLUSTER)).isPositive();
    joinsWith(joiner, node -> node);
  }

  @Test
  void seedWithoutKeysSaysSo() {
    GossipNode seed = nodes.start("a");
    GossipNode joiner = nodes.start("b", RefusedJoinTest::withKey);
    awaitProblem(joiner, "it has no keys, and this node has");
    awaitRefusal(seed, Refusals.Reason.NO_KEYS, "");
    joinsWith(joiner, node -> node);
  }

  @Test
  void nodeWithoutAKeySaysSoAndPointsToTheSeed() {
    GossipNode seed = nodes.start("a", RefusedJoinTest::withKey);
    GossipNode joiner = nodes.start("b");
    awaitProblem(joiner, "This node has no key", "its own log");
    awaitRefusal(seed, Refusals.Reason.PLAIN, "");
    joinsWith(joiner, RefusedJoinTest::withKey);
  }

  @Test
  void nodeWithTheKeyOfAnotherClusterNamesItsKeyAndCluster() {
    GossipNode seed = nodes.start("a", RefusedJoinTest::withKey);
    GossipNode joiner = nodes.start("b", node -> withKey(node).cluster("other"));
    awaitProblem(joiner, "key " + KEY.idText(), "'other'");
    awaitRefusal(seed, Refusals.Reason.FORGED, "key " + KEY.idText());
    joinsWith(joiner, RefusedJoinTest::withKey);
  }

  @Test
  @DisplayName("a silent process names the other one with its id, and tells joiners")
  void silentProcessNamesTheOtherOneWithItsIdAndTellsJoiners() {
    GossipNode seed = nodes.start("a");
    GossipNode first = nodes.start("twin");
    await().until(() -> first.phase() == SwimReport.Phase.JOINED);
    GossipNode second = nodes.start("twin", node -> node.seeds(nodes.seed(seed)));
    String other = AddressText.of(LoopbackNodes.address(second));
    await().until(() -> first.phase() == SwimReport.Phase.CONFLICT);
    assertThat(first.problems())
        .singleElement()
        .asString()
        .contains("same node id twin, at " + other, "is the silent one");
    awaitProblem(
        nodes.start("c", node -> node.seeds(nodes.seed(first))),
        "another process has its id, at " + other);
  }

  private void joinsWith(GossipNode refused, UnaryOperator<GossipNodeBuilder> settings) {
    refused.stop();
    GossipNode corrected = nodes.start("b", settings);
    await().until(() -> corrected.phase() == SwimReport.Phase.JOINED);
  }

  private static void awaitProblem(GossipNode node, String... words) {
    await().untilAsserted(() -> assertThat(problem(node)).contains(words));
  }

  private static String problem(GossipNode node) {
    return String.valueOf(
        node.report().toCompletableFuture().join().swim().seeds().get(0).problem());
  }

  private static void awaitRefusal(GossipNode node, Refusals.Reason reason, String detail) {
    await()
        .untilAsserted(() ->
            assertThat(node.protection().refusals().recent())
                .extracting(each -> each.reason() + " " + each.detail())
                .containsExactly(reason + " " + detail));
  }

  private static GossipNodeBuilder withKey(GossipNodeBuilder node) {
    return node.encryption(Encryption.with(Keyring.of(KEY)));
  }
}
