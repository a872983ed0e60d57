package io.gossip.spring.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.registry.Lease;
import io.gossip.revocation.RevocationList;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SharedAddressesTest {

  private static final Lease FIRST = FixedLease.of("old", 81, "UP");
  private static final Lease SECOND = FixedLease.of("old", 82, "UP");

  @Test
  void instanceIsNotCalledOnceAnotherServiceHasItsAddress() {
    assertThat(ports(FIRST, SECOND, mail(82, 600))).containsExactly(81);
  }

  @Test
  void servicesThatStartTogetherMayShareAnAddress() {
    assertThat(ports(FIRST, SECOND, mail(82, 30))).containsExactly(81, 82);
  }

  @Test
  void mostInstancesOfAServiceAreNeverTakenForReplaced() {
    assertThat(ports(FIRST, SECOND, mail(81, 600), mail(82, 600))).containsExactly(81, 82);
  }

  @Test
  void registrationWithALongLeaseNeedsNoHeartbeatToShareItsAddress() {
    Lease fixed = new FixedLease(SECOND.key(), SECOND.fields(), Map.of(), Duration.ofDays(365), 1);
    assertThat(ports(FIRST, fixed, mail(82, 600))).containsExactly(81, 82);
  }

  private static Lease mail(int port, long secondsLater) {
    Lease lease = FixedLease.of("mail", port, "UP");
    return new FixedLease(
        lease.key(), lease.fields(), Map.of(), lease.duration(), secondsLater * 1000);
  }

  private static List<Integer> ports(Lease... leases) {
    return new OutsideReader(
            () -> List.of(leases), () -> ServiceDirectory.EMPTY, () -> RevocationList.UNKNOWN)
        .current().instances("old").stream().map(each -> each.service().port()).toList();
  }
}
