package io.gossip.internal.address;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Membership;
import io.gossip.membership.NodeId;
import io.gossip.membership.ProtocolRange;
import io.gossip.netty.AddressPreference;
import io.gossip.netty.ShellStats;
import io.gossip.swim.Seed;
import io.gossip.swim.SwimReport.Phase;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AddressMonitorTest {

  private static final NodeId ID = new NodeId("ash");
  private static final int PORT = 7946;

  private final SeedResolver resolver =
      new SeedResolver("resolver", new ShellStats(), LocalPorts.NONE);

  /** The address of this machine that is used on the route to a host. */
  private final Map<String, String> routes = new LinkedHashMap<>();

  private final List<LocalAddress> local = new ArrayList<>();

  @AfterEach
  void endResolver() {
    resolver.close();
  }

  @Test
  void lostAddressIsReplacedByTheOneOnTheRouteToOtherMembers() {
    has("10.44.0.3");
    AddressMonitor monitor = monitor(AddressPreference.automatic(), "10.44.0.3", true);
    assertThat(monitor.checkAddress(Phase.JOINED, view("10.44.0.3", "10.44.0.1"))).isFalse();

    loses("10.44.0.3");
    assertThat(monitor.checkAddress(Phase.JOINED, view("10.44.0.3", "10.44.0.1"))).isFalse();
    has("10.44.0.33");
    routes.put("10.44.0.1", "10.44.0.33");

    assertThat(monitor.checkAddress(Phase.JOINED, view("10.44.0.3", "10.44.0.1"))).isTrue();
    assertThat(monitor.address()).isEqualTo(at("10.44.0.33"));
    assertThat(monitor.checkAddress(Phase.JOINED, view("10.44.0.33", "10.44.0.1"))).isFalse();
  }

  @Test
  void secondAddressOfAnInterfaceIsNotTakenForLost() {
    has("10.44.0.100");
    routes.put("10.44.0.100", "10.44.0.1");
    routes.put("10.44.0.2", "10.44.0.1");
    AddressMonitor monitor = monitor(AddressPreference.automatic(), "10.44.0.100", true);

    assertThat(monitor.checkAddress(Phase.JOINED, view("10.44.0.100", "10.44.0.2"))).isFalse();
  }

  @Test
  void addressThatIsStillThereIsKeptWhileOthersAreHeard() {
    has("192.168.1.5");
    AddressMonitor monitor = monitor(AddressPreference.automatic(), "192.168.1.5", true);
    has("10.8.0.2");
    routes.put("10.44.0.1", "10.8.0.2"); // a VPN

    assertThat(monitor.checkAddress(Phase.JOINED, view("192.168.1.5", "10.44.0.1"))).isFalse();
    assertThat(monitor.checkAddress(Phase.ISOLATED, view("192.168.1.5", "10.44.0.1"))).isTrue();
    assertThat(monitor.address()).isEqualTo(at("10.8.0.2"));
  }

  @Test
  void loopbackIsKeptUntilAMemberIsOnAnotherMachine() {
    has("10.44.0.1");
    routes.put("10.44.0.2", "10.44.0.1");
    AddressMonitor monitor = monitor(AddressPreference.automatic(), "127.0.0.1", true);

    assertThat(monitor.checkAddress(Phase.JOINED, view("127.0.0.1", "127.0.0.1"))).isFalse();
    assertThat(monitor.checkAddress(Phase.JOINED, view("127.0.0.1", "10.44.0.2"))).isTrue();
    assertThat(monitor.address()).isEqualTo(at("10.44.0.1"));
  }

  @Test
  void firstJoinerFromAnotherMachineDecidesWhichAddressIsAnnounced() {
    has("10.55.0.1");
    has("10.44.0.1");
    routes.put("10.44.0.2", "10.44.0.1");
    routes.put("10.55.0.2", "10.55.0.1");
    AddressMonitor monitor = monitor(AddressPreference.automatic(), "10.55.0.1", true);

    assertThat(monitor.joinRequestedFrom(at("127.0.0.1"), view("10.55.0.1"))).isFalse();
    assertThat(monitor.joinRequestedFrom(at("10.44.0.2"), view("10.55.0.1"))).isTrue();
    assertThat(monitor.address()).isEqualTo(at("10.44.0.1"));
    assertThat(monitor.joinRequestedFrom(at("10.55.0.2"), view("10.44.0.1", "10.44.0.2")))
        .isFalse();
  }

  @Test
  void joinerCannotMoveASeedToAnIgnoredInterface() {
    has("10.44.0.1");
    has("docker0", "172.17.0.1");
    routes.put("172.17.0.2", "172.17.0.1");
    AddressMonitor monitor = monitor(AddressPreference.automatic(), "10.44.0.1", true);

    assertThat(monitor.joinRequestedFrom(at("172.17.0.2"), view("10.44.0.1"))).isFalse();
    assertThat(monitor.checkAddress(Phase.ISOLATED, view("10.44.0.1", "172.17.0.2"))).isFalse();
    assertThat(monitor.address()).isEqualTo(at("10.44.0.1"));
  }

  @Test
  void joinerBehindAnIgnoredInterfaceMovesASeedFromLoopbackToAnInterfaceThatIsNotIgnored() {
    has("docker0", "172.17.0.1");
    has("10.44.0.1");
    routes.put("172.17.0.2", "172.17.0.1");
    AddressMonitor monitor = monitor(AddressPreference.automatic(), "127.0.0.1", true);

    assertThat(monitor.joinRequestedFrom(at("172.17.0.2"), view("127.0.0.1"))).isTrue();
    assertThat(monitor.address()).isEqualTo(at("10.44.0.1"));
  }

  @Test
  void lostAddressIsNotReplacedByOneOfAnIgnoredInterface() {
    has("10.44.0.1");
    AddressMonitor monitor = monitor(AddressPreference.automatic(), "10.44.0.1", true);
    loses("10.44.0.1");
    has("docker0", "172.17.0.1");
    routes.put("172.17.0.2", "172.17.0.1");
    assertThat(monitor.checkAddress(Phase.JOINED, view("10.44.0.1", "172.17.0.2"))).isFalse();

    has("10.44.0.11");

    assertThat(monitor.checkAddress(Phase.JOINED, view("10.44.0.1", "172.17.0.2"))).isTrue();
    assertThat(monitor.address()).isEqualTo(at("10.44.0.11"));
  }

  @Test
  void ignoredInterfaceThatLeadsToTheOwnSeedIsStillUsed() {
    has("192.168.1.5");
    has("utun3", "10.8.0.2");
    AddressMonitor monitor = monitor(AddressPreference.automatic(), "10.8.0.2", true);
    monitor.resolved(new Seed("books", PORT), List.of(at("10.44.0.9")));
    loses("10.8.0.2");
    has("utun4", "10.8.0.7");
    routes.put("10.44.0.9", "10.8.0.7");
    routes.put("10.44.0.1", "10.8.0.7");

    assertThat(monitor.checkAddress(Phase.JOINED, view("10.8.0.2", "10.44.0.1"))).isTrue();
    assertThat(monitor.address()).isEqualTo(at("10.8.0.7"));
  }

  @Test
  void seedOnAnotherMachineDecidesWhichAddressIsAnnounced() {
    has("10.44.0.1");
    routes.put("10.44.0.9", "10.44.0.1");
    AddressMonitor monitor = monitor(AddressPreference.automatic(), "127.0.0.1", true);
    monitor.resolved(new Seed("books", PORT), List.of(at("127.0.1.1")));
    assertThat(monitor.checkAddress(Phase.JOINING, view("127.0.0.1"))).isFalse();

    monitor.resolved(new Seed("books", PORT), List.of(at("127.0.1.1"), at("10.44.0.9")));

    assertThat(monitor.checkAddress(Phase.JOINING, view("127.0.0.1"))).isTrue();
    assertThat(monitor.address()).isEqualTo(at("10.44.0.1"));
  }

  @Test
  void configuredAddressStays() {
    has("10.44.0.3");
    routes.put("10.44.0.1", "10.44.0.33");
    AddressMonitor monitor = monitor(AddressPreference.automatic(), "10.44.0.3", false);
    loses("10.44.0.3");

    assertThat(monitor.checkAddress(Phase.ISOLATED, view("10.44.0.3", "10.44.0.1"))).isFalse();
    assertThat(monitor.joinRequestedFrom(at("10.44.0.1"), view("10.44.0.3"))).isFalse();
    assertThat(monitor.address()).isEqualTo(at("10.44.0.3"));
  }

  @Test
  void configuredNameIsFollowedWhenItsAddressIsLost() {
    AddressPreference preference =
        new AddressPreference(
            "10.44.0.33", null, List.of(), List.of(), AddressPreference.Family.AUTO);
    AddressMonitor monitor = monitor(preference, "10.44.0.3", false);
    assertThat(monitor.checkAddress(Phase.JOINED, view("10.44.0.3")))
        .isFalse(); // a NAT has this address

    has("10.44.0.3");
    monitor = monitor(preference, "10.44.0.3", false);
    loses("10.44.0.3");

    assertThat(monitor.checkAddress(Phase.JOINED, view("10.44.0.3"))).isTrue();
    assertThat(monitor.address()).isEqualTo(at("10.44.0.33"));
  }

  @Test
  void preferredNetworkStaysPreferred() {
    has("192.168.1.5");
    has("10.44.0.1");
    routes.put("10.44.0.2", "10.44.0.1");
    AddressPreference preference =
        new AddressPreference(
            null, null, List.of("192.168.0.0/16"), List.of(), AddressPreference.Family.AUTO);
    AddressMonitor monitor = monitor(preference, "192.168.1.5", true);

    assertThat(monitor.joinRequestedFrom(at("10.44.0.2"), view("192.168.1.5"))).isFalse();
    assertThat(monitor.checkAddress(Phase.ISOLATED, view("192.168.1.5", "10.44.0.2"))).isFalse();
  }

  private AddressMonitor monitor(AddressPreference preference, String first, boolean chosen) {
    AddressChooser chooser =
        new AddressChooser(
            preference,
            resolver,
            this::route,
            () -> List.copyOf(local),
            address -> local.stream().anyMatch(a -> a.address().equals(address)));
    return new AddressMonitor(
        ID, chooser, new AdvertisedAddress(ip(first), "for this test", chosen), PORT);
  }

  private @Nullable InetAddress route(InetSocketAddress to) {
    String mine = routes.get(to.getAddress().getHostAddress());
    return mine == null ? null : ip(mine);
  }

  private void has(String address) {
    has("eth" + local.size(), address);
  }

  private void has(String interfaceName, String address) {
    local.add(new LocalAddress(interfaceName, local.size(), true, ip(address), null));
    routes.put(address, address);
  }

  private void loses(String address) {
    local.removeIf(a -> a.address().equals(ip(address)));
    routes.clear();
  }

  /** Returns a view of this node and other members at these hosts. */
  private static Membership view(String own, String... others) {
    Member self = member("ash", own);
    List<Member> members = new ArrayList<>(List.of(self));
    for (String other : others) {
      members.add(member("m" + members.size(), other));
    }
    return new Membership(1, 1, self, members, List.of());
  }

  private static Member member(String id, String host) {
    return new Member(
        new NodeId(id),
        1,
        0,
        MemberStatus.ALIVE,
        at(host),
        "",
        new ProtocolRange(1, 1),
        0,
        Map.of());
  }

  private static InetSocketAddress at(String host) {
    return new InetSocketAddress(ip(host), PORT);
  }

  private static InetAddress ip(String literal) {
    try {
      return InetAddress.getByName(literal);
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException(literal, e);
    }
  }
}
