package io.gossip.spring.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Membership;
import io.gossip.registry.Lease;
import io.gossip.revocation.RevocationList;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LastOutsideInstancesTest {
  private final Membership view = Members.view(Members.member("self", Map.of()));
  private List<Lease> leases = List.of(FixedLease.of("old", 81, "UP"));
  private Instant now = Instant.EPOCH;
  private final LastOutsideInstances last =
      new LastOutsideInstances(
          new GossipServices(
              () -> view,
              () -> RevocationList.UNKNOWN,
              true,
              () -> CompletableFuture.completedFuture(null),
              () -> leases),
          () -> now);
  private final List<OutsideInstance> before = last.of("old", false);

  @Test
  void onlyInstanceIsCalledWhileItRefreshesButNotLongAfterItsEnd() {
    leases = List.of(FixedLease.of("old", 81, "DOWN"));
    assertThat(last.of("old", false)).hasSize(1).isSameAs(before);
    leases = List.of();
    assertThat(last.allNames()).containsExactly("old");
    assertThat(last.of("old", true)).isEmpty();

    now = now.plus(LastOutsideInstances.KEPT);
    assertThat(last.of("old", false)).isEmpty();
    assertThat(last.allNames()).isEmpty();
  }

  @Test
  void instanceIsNotKeptOnceAnotherServiceHasItsAddress() {
    leases = List.of(FixedLease.of("mail", 81, "UP"));
    assertThat(last.of("old", false)).isEmpty();
  }

  @Test
  void servicesThatShareAnAddressAreKeptWhileTheirRefreshesOverlap() {
    Lease old = leases.get(0);
    Lease mail = FixedLease.of("mail", 81, "UP");
    for (List<Lease> step :
        List.of(List.of(old, mail), List.of(mail), List.<Lease>of(), List.of(old))) {
      leases = step;
      assertThat(last.allNames()).containsExactly("mail", "old");
    }
  }

  @Test
  void instanceThatAnOperatorHasSetUpIsKeptToo() {
    Lease down = FixedLease.of("old", 81, "DOWN");
    leases =
        List.of(
            new FixedLease(
                down.key(),
                down.fields(),
                OutsideRegistration.of(leases.get(0)).noteOf("UP", "a script"),
                down.duration(),
                1));
    assertThat(last.of("old", false)).isEqualTo(before);
  }

  @Test
  void outOfServiceCountsAtOnce() {
    leases = List.of(FixedLease.of("old", 81, "OUT_OF_SERVICE"));
    assertThat(last.of("old", false)).isEmpty();
  }
}
