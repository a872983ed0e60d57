package io.gossip.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.junit.jupiter.api.Test;

class AddressTextTest {

  @Test
  void isTheLiteralAddressAndThePortAndNeverTheName() throws UnknownHostException {
    InetAddress named = InetAddress.getByAddress("named.example", new byte[] {10, 0, 0, 1});
    assertThat(AddressText.of(new InetSocketAddress(named, 7946))).isEqualTo("10.0.0.1:7946");
    assertThat(AddressText.of(new InetSocketAddress(InetAddress.getByName("fd00::1"), 7946)))
        .isEqualTo("[fd00:0:0:0:0:0:0:1]:7946");
  }

  @Test
  void isTheNameWhereTheAddressIsNotKnown() {
    assertThat(AddressText.of(InetSocketAddress.createUnresolved("oak", 1))).isEqualTo("oak:1");
  }

  @Test
  void addressAtTheEndOfASentenceIsReadUnlessItIsNone() {
    assertThat(AddressText.atEndOf("a is alive at 10.0.0.1:7946"))
        .isEqualTo(new InetSocketAddress("10.0.0.1", 7946));
    assertThat(AddressText.atEndOf("a is alive at [fd00::1]:1"))
        .isEqualTo(new InetSocketAddress("fd00::1", 1));
    for (String text : List.of("localhost:1", "10.0.0.256:1", "10.0.0.1:70000", "[:::]:1")) {
      assertThat(AddressText.atEndOf("a is alive at " + text)).as(text).isNull();
    }
  }
}
