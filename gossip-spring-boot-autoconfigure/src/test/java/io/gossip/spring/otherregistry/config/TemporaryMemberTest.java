package io.gossip.spring.otherregistry.config;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.mock.env.MockEnvironment;

class TemporaryMemberTest {

  @Test
  void theSearchWaitsForASeedAsLongAsAJoinDoes() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
      MockEnvironment environment =
          new MockEnvironment()
              .withProperty("gossip.bind.port", "0")
              .withProperty("gossip.seeds", "127.0.0.1:" + silent.getLocalPort())
              .withProperty("gossip.join.timeout", "200ms");

      try (TemporaryMember member = new TemporaryMember(environment, List.of())) {
        assertThatIllegalStateException()
            .isThrownBy(() -> member.instances("configserver", false))
            .withMessageEndingWith(
                "within 200 ms. Check that a seed runs, or raise gossip.join.timeout");
      }
    }
  }
}
