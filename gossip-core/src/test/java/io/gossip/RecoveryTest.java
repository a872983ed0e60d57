package io.gossip;

import static io.gossip.LoopbackNodes.address;
import static io.gossip.LoopbackNodes.find;
import static io.gossip.LoopbackNodes.names;
import static io.gossip.LoopbackNodes.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.crypto.Key;
import io.gossip.crypto.Keyring;
import io.gossip.internal.run.Sabotage;
import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.membership.Problem;
import io.gossip.netty.Encryption;
import io.gossip.netty.ShellStats;
import io.gossip.swim.SwimReport;
import io.gossip.swim.SwimStats;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A node that an error of the Java runtime has hit starts again by itself. */
@Tag("slow")
@Timeout(60)
class RecoveryTest {

  private final Error noMemory = new OutOfMemoryError("thrown by a test");

  private final LoopbackNodes nodes = new LoopbackNodes();

  @AfterEach
  void stop() {
    nodes.close();
  }

  @ParameterizedTest
  @EnumSource
  void nodeWithoutSeedsReturnsWithItsAddressAndState(Sabotage place) {
    GossipNode first = nodes.start("first");
    first.put("role", "stock");
    GossipNode other = nodes.start("other");
    nodes.awaitCluster();
    Member before = find(other, "first");

    place.hit(first, noMemory);

    awaitReturn(first, other, before);
    assertThat(find(other, "first").address()).isEqualTo(before.address());
    until(() -> find(other, "first").state().containsKey("role"));
    assertThat(first.shellStats().count(ShellStats.Counter.ENGINE_FAULTS)).isZero();
  }

  @Test
  void applicationKeepsItsMembersAndIsToldWhatHasHappened() {
    GossipNode node = nodes.start("node");
    GossipNode other = nodes.start("other");
    nodes.awaitCluster();
    until(() -> node.eventsWaiting() == 0);
    List<Integer> resyncs = new CopyOnWriteArrayList<>();
    node.subscribe(
        new MembershipListener() {
          @Override
          public void onEvent(MembershipEvent event, Membership view) {}

          @Override
          public void onResync(Membership view, int dropped) {
            resyncs.add(view.members().size());
          }
        });

    Sabotage.STATE_MACHINE.hit(node, noMemory);

    until(() -> !resyncs.isEmpty());
    assertThat(resyncs).containsExactly(2);
    until(() -> !node.problems().isEmpty());
    assertThat(node.problems())
        .singleElement()
        .satisfies(problem -> {
          assertThat(problem.kind()).isEqualTo(Problem.Kind.NODE_FAILED);
          assertThat(problem.description()).contains("OutOfMemoryError", "has started again");
        });
    List<String> heard = LoopbackNodes.record(node);
    other.close();
    until(() -> heard.contains("Left other"));
  }

  @Test
  void listenersOfSettingsAreCalledBecauseTheyMayHaveMissedAChange() {
    Keyring keys = Keyring.of(Key.of(new byte[32]));
    GossipNode node = nodes.start("node", builder -> builder.encryption(Encryption.with(keys)));
    AtomicInteger calls = new AtomicInteger();
    node.settings().subscribe(calls::incrementAndGet);

    Sabotage.STATE_MACHINE.hit(node, noMemory);

    await().untilAsserted(() -> assertThat(calls).hasValue(1));
  }

  @Test
  void nodeThatCannotStartAgainSaysSoAndGoesOnTrying() throws IOException {
    GossipNode other = nodes.start("other");
    GossipNode node = startOnFixedPort("node");
    nodes.awaitCluster();
    Member before = find(other, "node");

    try (ServerSocket taken = takePortOf(node)) {
      until(() -> node.problems().toString().contains(taken.getLocalPort() + " is in use"));
      assertThat(node.isRunning()).isFalse();
      assertThat(node.phase()).isEqualTo(SwimReport.Phase.LEFT);
      assertThat(node.report()).failsWithin(Duration.ZERO);
      node.put("set", "meanwhile");
    }

    awaitReturn(node, other, before);
    until(() -> find(other, "node").state().containsKey("set"));
  }

  @Test
  void anotherProcessAtTheAddressOfAFormerMemberIsNotJoined() {
    GossipNode node = nodes.start("node");
    GossipNode former = nodes.start("former");
    nodes.awaitCluster();
    int port = address(former).getPort();
    GossipNode stranger = nodes.build("stranger", builder -> builder.bindPort(port));

    Sabotage.whileDown(
        node,
        noMemory,
        () -> {
          until(() -> !node.isRunning());
          former.stop();
          stranger.start();
          return stranger;
        });

    await().atMost(Duration.ofSeconds(30)).until(() -> node.isRunning() && names(node).size() == 1);
    assertThat(stranger.stats().count(SwimStats.Counter.FRAMES_RECEIVED)).isEqualTo(1);
    assertThat(names(stranger)).containsExactly("stranger");
  }

  @Test
  void stopEndsTheAttemptsAndTheirThread() throws IOException {
    GossipNode node = startOnFixedPort("stopped-while-down");
    try (ServerSocket taken = takePortOf(node)) {
      until(() -> node.problems().toString().contains(taken.getLocalPort() + " is in use"));
      node.stop();
    }

    until(() -> !hasThread(node));
    assertThat(node.isRunning()).isFalse();
    assertThat(node.problems()).isEmpty();
  }

  @Test
  void nodeThatHasLeftDoesNotReturn() throws Exception {
    GossipNode other = nodes.start("other");
    GossipNode node = nodes.start("left-and-failed");
    nodes.awaitCluster();
    node.leave().toCompletableFuture().get(10, TimeUnit.SECONDS);

    Sabotage.TASK.hit(node, noMemory);

    until(() -> !hasThread(node));
    assertThat(node.isRunning()).isFalse();
    assertThat(names(other)).containsExactly("other");
  }

  @ParameterizedTest
  @EnumSource(names = {"STATE_MACHINE", "TASK", "TIMER"})
  void exceptionIsCountedAndTheSameRunGoesOn(Sabotage place) {
    GossipNode node = nodes.start("node");
    Member before = node.members().self();

    place.hit(node, new IOException("thrown by a test"));

    until(() -> node.shellStats().count(ShellStats.Counter.ENGINE_FAULTS) == 1);
    GossipNode other = nodes.start("other");
    nodes.awaitCluster();
    assertThat(find(other, "node").generation()).isEqualTo(before.generation());
  }

  private GossipNode startOnFixedPort(String name) throws IOException {
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    return nodes.start(name, builder -> builder.bindPort(port));
  }

  private ServerSocket takePortOf(GossipNode node) {
    InetSocketAddress address = address(node);
    return Sabotage.whileDown(
        node,
        noMemory,
        () ->
            await()
                .ignoreExceptions()
                .until(
                    () -> new ServerSocket(address.getPort(), 1, address.getAddress()),
                    ServerSocket::isBound));
  }

  private static void awaitReturn(GossipNode node, GossipNode other, Member before) {
    await()
        .atMost(Duration.ofSeconds(30))
        .pollInterval(Duration.ofMillis(5))
        .until(() ->
            node.phase() == SwimReport.Phase.JOINED
                && other
                    .members()
                    .find(node.id())
                    .filter(now -> now.generation() > before.generation())
                    .isPresent());
    assertThat(node.isRunning()).isTrue();
  }

  private static boolean hasThread(GossipNode node) {
    return Thread.getAllStackTraces().keySet().stream()
        .anyMatch(thread -> thread.getName().equals("gossip-" + node.id()));
  }
}
