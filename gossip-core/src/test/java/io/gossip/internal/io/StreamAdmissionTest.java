package io.gossip.internal.io;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StreamAdmissionTest {

  private final StreamAdmission admission =
      new StreamAdmission(new StreamLimits(4, 2, Duration.ZERO, Duration.ZERO, Duration.ZERO));

  @Test
  void oneAddressGetsItsShareAgainAfterARelease() {
    assertThat(admits(host(1))).isTrue();
    assertThat(admits(host(1))).isTrue();
    assertThat(admits(host(1))).isFalse();
    assertThat(admits(host(2))).isTrue();

    admission.release(host(1));

    assertThat(admits(host(1))).isTrue();
    assertThat(admits(host(1))).isFalse();
  }

  @Test
  void allAddressesTogetherGetNoMoreThanTheTotal() {
    for (int i = 1; i <= 4; i++) {
      assertThat(admits(host(i))).isTrue();
    }
    assertThat(admits(host(5))).isFalse();

    admission.release(host(3));

    assertThat(admits(host(5))).isTrue();
  }

  @Test
  void nodesOfThisMachineAreLimitedOnlyByTheTotal() {
    InetAddress own = host(1);
    for (int i = 1; i <= 4; i++) {
      assertThat(admission.admit(own, true)).isTrue();
    }
    assertThat(admission.admit(own, true)).isFalse();
  }

  private boolean admits(InetAddress from) {
    return admission.admit(from, false);
  }

  private static InetAddress host(int number) {
    try {
      return InetAddress.getByAddress(new byte[] {10, 0, 0, (byte) number});
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException("host " + number, e);
    }
  }
}
