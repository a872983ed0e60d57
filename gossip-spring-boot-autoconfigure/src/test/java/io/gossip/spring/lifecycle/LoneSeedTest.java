package io.gossip.spring.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.GossipNode;
import io.gossip.GossipNodeBuilder;
import io.gossip.netty.AddressPreference;
import io.gossip.swim.SwimReport.Phase;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A seed that starts alone gives members that search for it the time to find it, here a day. */
@Timeout(60)
class LoneSeedTest {

  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private GossipNode seed = node().build();
  private @Nullable GossipNode member;

  @AfterEach
  void close() {
    seed.close();
    if (member != null) {
      member.close();
    }
  }

  @Test
  void seedThatHasAskedAllPortsOfItsMachineDoesNotWaitToBeFound() {
    start(true).awaitSearch();

    assertThat(Thread.interrupted()).as("the timeout has ended the wait").isFalse();
    assertThat(seed.phase()).isEqualTo(Phase.ALONE);
  }

  @Test
  void seedAtAFixedPortWaitsToBeFound() {
    assertWaitsForAMember(CompletableFuture.runAsync(start(false)::awaitSearch));
  }

  @Test
  void seedWaitsWhileAnotherPortOfItsMachineHasNotAnswered() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 1, LOOPBACK)) {
      seed = node().seeds("127.0.0.1:" + silent.getLocalPort()).build();

      assertWaitsForAMember(CompletableFuture.runAsync(start(true)::awaitSearch));
    }
  }

  @Test
  void seedThatOtherMachinesCanReachWaitsToBeFound() {
    AddressPreference outside =
        new AddressPreference(
            "192.0.2.1", null, List.of(), List.of(), AddressPreference.Family.AUTO);
    seed = node().address(outside).insecure().build();
    seed.start();

    assertThat(waitOf(true).mayBeFound(seed, System.nanoTime())).isTrue();
  }

  @Test
  void lookUpOfABeanThatIsCreatedWaitsUntilTheSeedIsFound() {
    NodeStart start = new NodeStart(seed, waitOf(false), null);
    CompletableFuture<Void> lookUp = start.lookUp();
    await().until(seed::isRunning);

    assertWaitsForAMember(lookUp);
  }

  private void assertWaitsForAMember(CompletableFuture<Void> wait) {
    CompletableFuture<Integer> known = wait.thenApply(over -> seed.members().members().size());
    await().during(Duration.ofMillis(200)).until(() -> !known.isDone());
    member = node().seeds("127.0.0.1:" + seed.members().self().address().getPort()).build();
    member.start();

    assertThat(known).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(2);
  }

  private NodeStart start(boolean asksAllPorts) {
    NodeStart start = new NodeStart(seed, waitOf(asksAllPorts), null);
    start.start();
    return start;
  }

  private static JoinWait waitOf(boolean asksAllPorts) {
    return new JoinWait(Duration.ofDays(1), 1, false, Duration.ofDays(1), asksAllPorts);
  }

  private static GossipNodeBuilder node() {
    return GossipNode.builder().bindHost(LOOPBACK).bindPort(0);
  }
}
