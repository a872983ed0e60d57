package io.gossip.swim.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.swim.Seed;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeedContactTest {

  @ParameterizedTest(name = "{0}:7946 answers at {1}:{2}")
  @CsvSource({
    "127.0.0.1, ::1, 7946, 1",
    "127.0.0.1, ::1, 7947, 3",
    "127.0.0.1, 192.0.2.1, 7946, 3",
    "192.0.2.1, ::1, 7946, 3"
  })
  void oneAnswerShowsThatAnAddressIsTheOwnOnlyIfNoBalancerCanBeThere(
      String announced, String host, int port, int answers) {
    InetSocketAddress own = new InetSocketAddress(announced, 7946);
    InetSocketAddress other = new InetSocketAddress(host, port);
    SeedContact contact = new SeedContact(new Seed("localhost", 7946), 0);
    contact.resolved(0, List.of(own, other));

    for (int i = 0; i < answers; i++) {
      assertThat(contact.isOnlyThisNode(own)).isFalse();
      contact.answeredByThisNode(i, other);
    }

    assertThat(contact.isOnlyThisNode(own)).isTrue();
  }
}
