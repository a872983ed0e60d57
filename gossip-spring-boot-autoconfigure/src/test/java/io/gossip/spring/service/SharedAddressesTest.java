package io.gossip.spring.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.registry.Lease;
import io.gossip.revocation.RevocationList;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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

  @Test
  void onlyInstanceIsHiddenAtOnceIfANewerMemberListensAtItsAddress() {
    Member mail = Members.serving("mail-1", "mail", 81);

    assertThat(portsBeside(withoutHost(mail), mail.generation() - 1)).isEmpty();
    assertThat(portsBeside(withoutHost(mail), mail.generation() + 1)).containsExactly(81);
  }

  @Test
  void memberThatNamesTheSameProxyHidesNoOnlyInstance() {
    Member mail = Members.serving("mail-1", "mail", 81);

    assertThat(portsBeside(mail, mail.generation() - 1)).containsExactly(81);
  }

  /** Returns a member whose service is called at the member's own address. */
  private static Member withoutHost(Member member) {
    Map<String, String> state = new TreeMap<>(member.state());
    state.remove("service.host");
    return new Member(
        member.id(),
        member.generation(),
        0,
        member.status(),
        new InetSocketAddress(InetAddress.ofLiteral("10.0.0.1"), 7946),
        "",
        member.protocol(),
        1,
        state);
  }

  private static List<Integer> portsBeside(Member member, long registeredAt) {
    Lease lease =
        new FixedLease(FIRST.key(), FIRST.fields(), Map.of(), FIRST.duration(), registeredAt);
    Membership view = Members.view(Members.member("self", Map.of()), member);
    return ports(new GossipServices(() -> view, true).peek(), lease);
  }

  private static Lease mail(int port, long secondsLater) {
    Lease lease = FixedLease.of("mail", port, "UP");
    return new FixedLease(
        lease.key(), lease.fields(), Map.of(), lease.duration(), secondsLater * 1000);
  }

  private static List<Integer> ports(Lease... leases) {
    return ports(ServiceDirectory.EMPTY, leases);
  }

  private static List<Integer> ports(ServiceDirectory members, Lease... leases) {
    return new OutsideReader(() -> List.of(leases), () -> members, () -> RevocationList.UNKNOWN)
        .current().instances("old").stream().map(each -> each.service().port()).toList();
  }
}
