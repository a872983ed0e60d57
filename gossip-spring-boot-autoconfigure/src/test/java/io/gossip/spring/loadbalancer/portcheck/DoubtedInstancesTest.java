package io.gossip.spring.loadbalancer.portcheck;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.NodeId;
import io.gossip.spring.discovery.WebAddress;
import io.gossip.spring.loadbalancer.calls.Call;
import io.gossip.spring.loadbalancer.calls.CallTable;
import io.gossip.spring.loadbalancer.calls.Callee;
import io.gossip.spring.loadbalancer.calls.Rules;
import io.gossip.spring.loadbalancer.calls.ServiceCalls;
import io.gossip.spring.loadbalancer.calls.Standing;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Real ports of instances that only another registry knows. */
class DoubtedInstancesTest {

  private final CallTable table = new CallTable(Rules.DEFAULT, () -> 0);
  private final ServiceCalls stock = table.of("stock");
  private final List<NodeId> returned = new ArrayList<>();
  private final DoubtedInstances doubted = new DoubtedInstances(table, id -> {}, returned::add);

  @BeforeEach
  void checkOnlyWhenAsked() {
    table.whenDoubted(doubted::add);
    doubted.stop();
  }

  @Test
  void aBrokenCallClosesOnlyAnInstanceThatAcceptsNoConnection() throws IOException {
    try (ServerSocket open = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Socket neverListening = new Socket()) {
      neverListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      called(open.getLocalPort(), Call.End.BROKEN);
      Callee closed = called(neverListening.getLocalPort(), Call.End.BROKEN);
      doubted.check();
      doubted.check();

      assertThat(stock.standings())
          .containsOnlyKeys(closed.identity())
          .containsValue(Standing.CLOSED);
      assertThat(returned).isEmpty();
    }
  }

  @Test
  void anInstanceThatRefusedIsCalledAgainWhenItAcceptsAConnection() throws IOException {
    try (ServerSocket open = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      Callee instance = called(open.getLocalPort(), Call.End.REFUSED);
      assertThat(stock.closed()).containsExactly(instance);
      doubted.check();

      assertThat(stock.standings()).isEmpty();
      assertThat(returned).containsExactly(instance.identity().id());
    }
  }

  private Callee called(int port, Call.End end) {
    String host = InetAddress.getLoopbackAddress().getHostAddress();
    Callee instance = new Callee(new WebAddress(host, port).identity(), "stock", host, port);
    stock.end(stock.begin(instance, new Object()), end, "");
    return instance;
  }
}
