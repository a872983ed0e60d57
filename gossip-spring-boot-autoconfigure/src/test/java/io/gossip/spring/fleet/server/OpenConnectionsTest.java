package io.gossip.spring.fleet.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OpenConnectionsTest {

  @Test
  void aboveTheirTotalTheOldestConnectionThatHasProvenNothingIsClosed() {
    OpenConnections connections = new OpenConnections(10);
    List<EmbeddedChannel> all = Stream.generate(EmbeddedChannel::new).limit(3).toList();
    all.forEach(connections::add);
    connections.hold(all.get(0), 1_000);
    connections.release(all.get(0));
    connections.hold(all.get(1), 1);
    connections.hold(all.get(2), OpenConnections.MAX_UNPROVEN_BYTES - 1);
    assertThat(all).allMatch(EmbeddedChannel::isOpen);

    connections.hold(all.get(2), 1);

    assertThat(all).extracting(EmbeddedChannel::isOpen).containsExactly(true, false, true);
  }
}
