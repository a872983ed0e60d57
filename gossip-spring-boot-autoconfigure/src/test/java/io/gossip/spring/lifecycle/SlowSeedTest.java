package io.gossip.spring.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.GossipNode;
import io.gossip.GossipNodeBuilder;
import io.gossip.netty.AddressPreference;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A seed that has accepted a node, and takes its time to name the other members. */
@Timeout(60)
class SlowSeedTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  @Test
  void firstLookUpWaitsUntilTheSeedHasSentItsMembers() throws IOException {
    try (ServerSocket relay = new ServerSocket(0, 50, LOOPBACK);
        GossipNode seed = node().address(at(relay)).build();
        GossipNode joiner = node().seeds("127.0.0.1:" + relay.getLocalPort()).build()) {
      seed.start();
      int port = seed.report().toCompletableFuture().join().bound().getPort();
      JoinWait wait = new JoinWait(Duration.ofDays(1), 1, false, Duration.ZERO, false);
      CompletableFuture<Void> lookUp = new NodeStart(joiner, wait, null).lookUp();
      try (Socket fromJoiner = relay.accept();
          Socket toSeed = new Socket(LOOPBACK, port)) {
        passAll(toSeed, fromJoiner);
        passOneFrame(fromJoiner, toSeed);
        await().until(() -> joiner.members().members().size() == 2);

        await().during(Duration.ofMillis(700)).until(() -> !lookUp.isDone());
        passAll(fromJoiner, toSeed);

        assertThat(lookUp).succeedsWithin(Duration.ofSeconds(30));
      }
    }
  }

  private static void passOneFrame(Socket from, Socket to) throws IOException {
    DataInputStream in = new DataInputStream(from.getInputStream());
    DataOutputStream out = new DataOutputStream(to.getOutputStream());
    int length = in.readInt();
    out.writeInt(length);
    out.write(in.readNBytes(length));
  }

  private static void passAll(Socket from, Socket to) {
    Thread.startVirtualThread(() -> {
      try {
        from.getInputStream().transferTo(to.getOutputStream());
      } catch (IOException e) {
        // The test has closed the sockets.
      }
    });
  }

  private static AddressPreference at(ServerSocket relay) {
    return new AddressPreference(
        "127.0.0.1", relay.getLocalPort(), List.of(), List.of(), AddressPreference.Family.AUTO);
  }

  private static GossipNodeBuilder node() {
    return GossipNode.builder().bindHost(LOOPBACK).bindPort(0);
  }
}
