package io.gossip.swim.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.swim.SwimConfig;
import io.gossip.swim.kernel.BandwidthShares.Share;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BandwidthSharesTest {

  private static final long MILLI = 1_000_000;
  private static final int PACKET = 900;

  private final SwimConfig config = SwimConfig.lan();
  private BandwidthShares shares = new BandwidthShares(config);

  @ParameterizedTest
  @ValueSource(ints = {8_192, 16_384, 65_536})
  void burstOfSettingsLeavesRoomForAChangeAtAllTimes(int bandwidth) {
    shares = new BandwidthShares(config.toBuilder().bandwidth(bandwidth).build());
    for (long now = 0; now < 2_000 * MILLI; now += MILLI) {
      for (Share share : List.of(Share.URGENT_DATA, Share.DATA)) {
        sendAll(now, share);
      }

      assertThat(shares.room(now, Share.CHANGES)).as("after %d ms", now / MILLI).isPositive();
    }
  }

  @Test
  void extensionsGetAQuarterWhileChangesTakeAllTheyCan() {
    int sent = 0;
    for (long now = 0; now < 10_000 * MILLI; now += MILLI) {
      sendAll(now, Share.CHANGES);
      sent += sendAll(now, Share.URGENT_DATA);
    }

    assertThat(sent / 10).isGreaterThan(config.bandwidth() / 4 - PACKET);
  }

  private int sendAll(long now, Share share) {
    int sent = 0;
    for (; shares.room(now, share) > 0; sent += PACKET) {
      shares.spend(now, share, PACKET);
    }
    return sent;
  }
}
