package io.gossip.spring.loadbalancer.portcheck;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Membership;
import io.gossip.spring.service.Members;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A call waits for a dead member whose port is open, but whose process accepts nothing. */
class PausedInstanceTest {

  private static final Member SELF = Members.member("self", Map.of());
  private static final Member DEAD = Members.serving("a", "stock", 81).with(MemberStatus.DEAD);

  private final ServerSocketChannel port = ServerSocketChannel.open();
  private final List<Exception> ended = new CopyOnWriteArrayList<>();
  private final LostCalls lost =
      new LostCalls(
          Duration.ZERO,
          () -> new Membership(2, 0, SELF, List.of(SELF), List.of(DEAD)),
          service -> List.of(),
          suspect -> {});

  PausedInstanceTest() throws IOException {
    port.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 2);
    port.configureBlocking(false);
    lost.stop(); // it checks only when asked
    lost.watch("stock", VanishedHost.at(port.socket().getLocalPort())).begin(ended::add);
  }

  @AfterEach
  void close() throws IOException {
    lost.stop();
    port.close();
  }

  @Test
  void itsBacklogGetsOneConnectionAndTheCallGoesOn() throws IOException {
    for (int round = 0; round < 6; round++) {
      lost.check();
    }

    assertThat(ended).isEmpty();
    assertThat(serveBacklog()).isOne();
  }

  @Test
  void itsPortIsTriedAgainWhenThatConnectionHasEnded() throws IOException {
    lost.check();
    await().until(() -> serveBacklog() == 1);

    await()
        .until(() -> {
          lost.check();
          return serveBacklog() == 1;
        });
  }

  /** Serves as a server with one thread does, which a connection without an end would block. */
  private int serveBacklog() throws IOException {
    List<Integer> reads = new ArrayList<>();
    for (SocketChannel next = port.accept(); next != null; next = port.accept()) {
      try (SocketChannel probe = next) {
        reads.add(probe.read(ByteBuffer.allocate(1)));
      }
    }
    assertThat(reads).allMatch(count -> count == -1);
    return reads.size();
  }
}
