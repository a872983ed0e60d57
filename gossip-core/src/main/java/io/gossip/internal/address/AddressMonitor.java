package io.gossip.internal.address;

import io.gossip.membership.AddressText;
import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.membership.NodeId;
import io.gossip.swim.Seed;
import io.gossip.swim.SwimReport;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the address that a running node announces, and replaces it when it is no longer right. The
 * machine may lose the address (a new lease, another Wi-Fi, a VPN). And an address that was chosen
 * while all members were on this machine may not be reachable from other machines.
 *
 * <p>Changed on the event loop only; read by any thread.
 */
public final class AddressMonitor {

  /**
   * Checks after the loss of an address until it is logged. A new address often comes within
   * seconds, and then one line reports both.
   */
  private static final int CHECKS_UNTIL_WARNING = 5;

  private static final String LOST = "This machine has lost ";

  /** Members whose routes are tried in each check. */
  private static final int MAX_OTHERS = 8;

  private static final Logger log = LoggerFactory.getLogger(AddressMonitor.class);

  /** An address with its port, and why it was chosen. */
  private record Announced(InetSocketAddress address, String source) {}

  private final NodeId id;
  private final AddressChooser chooser;
  private final boolean isChosen;
  private final boolean wasLocal;
  private final Map<Seed, InetSocketAddress> seeds = new LinkedHashMap<>();
  private volatile Announced announced;

  /** The current address of the configured host; {@code null} until it was looked up again. */
  private volatile @Nullable InetAddress resolvedHost;

  private int checksSinceLoss;

  /** Monitors an address that was chosen or configured at the start. */
  public AddressMonitor(NodeId id, AddressChooser chooser, AdvertisedAddress first, int port) {
    this.id = id;
    this.chooser = chooser;
    this.isChosen = first.isChosen();
    this.announced = announced(first, port);
    this.wasLocal = chooser.isHere(announced.address);
  }

  private static Announced announced(AdvertisedAddress address, int port) {
    return new Announced(new InetSocketAddress(address.address(), port), address.source());
  }

  /** Returns the address that this node announces to the others. */
  public InetSocketAddress address() {
    return announced.address;
  }

  /** Returns why this address was chosen, in words. */
  public String source() {
    return announced.source;
  }

  /**
   * Returns whether datagrams might leave from another address of this machine, unless a socket is
   * bound to the announced one.
   */
  public boolean isOneOfSeveral() {
    InetSocketAddress address = announced.address;
    return chooser != null
        && !address.getAddress().isLoopbackAddress()
        && chooser.isHere(address)
        && chooser.isOneOfSeveral(address.getAddress());
  }

  /** Remembers the current address of a seed on another machine. */
  public void resolved(Seed seed, List<InetSocketAddress> addresses) {
    for (InetSocketAddress address : addresses) {
      if (!address.getAddress().isLoopbackAddress()) {
        seeds.put(seed, address);
        if (seeds.size() > SeedResolver.MAX_ADDRESSES) { // a source may bring ever new ones
          seeds.remove(seeds.keySet().iterator().next());
        }
        return;
      }
    }
  }

  /**
   * Returns whether {@link #checkAddress} would do nothing. That is cheaper, and not misled by a
   * lack of sockets.
   */
  public boolean isSettled(SwimReport.Phase phase) {
    if (!(isChosen || wasLocal)) {
      return true;
    }
    InetSocketAddress now = announced.address;
    return now.getAddress().isLoopbackAddress()
        ? !isChosen
        : phase == SwimReport.Phase.JOINED && checksSinceLoss == 0 && chooser.isHere(now);
  }

  /**
   * Checks whether the address is still right.
   *
   * @return whether the node announces another address from now on
   */
  public boolean checkAddress(SwimReport.Phase phase, Membership view) {
    if (!(isChosen || wasLocal)) {
      return false;
    }
    InetSocketAddress now = announced.address;
    List<InetSocketAddress> others = onOtherMachines(view);
    if (others.isEmpty()) {
      others.addAll(seeds.values());
    }
    if (now.getAddress().isLoopbackAddress()) {
      return isChosen
          && !others.isEmpty()
          && change(chooser.chooseAgain(others, seeds.values(), false), "");
    }
    if (chooser.isHere(now)) {
      checksSinceLoss = 0;
      // The route to the others may have changed to another interface, for example of a VPN.
      boolean isAlone = phase == SwimReport.Phase.ISOLATED || phase == SwimReport.Phase.JOINING;
      return isChosen
          && isAlone
          && !others.isEmpty()
          && change(
              chooser.chooseAgain(others, seeds.values(), true),
              "No other member is heard at " + host(now) + ". ");
    }
    if (change(
        isChosen ? chooser.chooseAgain(others, seeds.values(), false) : lookUpHost(),
        LOST + host(now) + ". ")) {
      return true;
    }
    warnOfLoss(now);
    return false;
  }

  /** Returns the new address of the configured host, once the name server knows it. */
  private @Nullable AdvertisedAddress lookUpHost() {
    chooser.lookUpAgain(found -> resolvedHost = found);
    InetAddress found = resolvedHost;
    return found == null || found.isLoopbackAddress()
        ? null
        : new AdvertisedAddress(found, "the current address of the configured host", false);
  }

  /**
   * Handles the request of another process to join. The first request from another machine shows
   * which address of this machine is on the route to it, unless that is one of an ignored
   * interface.
   *
   * @return whether the node announces another address from now on
   */
  public boolean joinRequestedFrom(InetSocketAddress joiner, Membership view) {
    boolean isLoopback = announced.address.getAddress().isLoopbackAddress();
    boolean isOpen = view.members().size() == 1 || isLoopback;
    return isChosen
        && isOpen
        && !joiner.getAddress().isLoopbackAddress()
        && change(chooser.chooseAgain(List.of(joiner), seeds.values(), !isLoopback), "");
  }

  private boolean change(@Nullable AdvertisedAddress found, String reason) {
    Announced before = announced;
    if (found == null || found.address().equals(before.address.getAddress())) {
      return false;
    }
    announced = announced(found, before.address.getPort());
    checksSinceLoss = 0;
    log.info(
        "{}Gossip node {} announces {} from now on, instead of {} ({})",
        reason,
        id,
        AddressText.of(announced.address),
        AddressText.of(before.address),
        found.source());
    return true;
  }

  private void warnOfLoss(InetSocketAddress lost) {
    if (++checksSinceLoss == CHECKS_UNTIL_WARNING) {
      log.warn(
          "This machine has lost address {}, which gossip node {} announces{}",
          host(lost),
          id,
          isChosen
              ? ". Other members cannot reach it until this machine has another address, which the"
                  + " node then announces"
              : " as configured. Other members cannot reach it until the address is back, or"
                  + " gossip.advertise.host (AddressPreference.host) is set to another one");
    }
  }

  /** Returns some members that are on other machines, as far as their addresses show. */
  private List<InetSocketAddress> onOtherMachines(Membership view) {
    List<InetSocketAddress> others = new ArrayList<>();
    for (List<Member> members : List.of(view.members(), view.departed())) {
      for (Member member : members) {
        InetAddress host = member.address().getAddress();
        if (!host.isLoopbackAddress() && !host.equals(announced.address.getAddress())) {
          others.add(member.address());
          if (others.size() == MAX_OTHERS) {
            return others;
          }
        }
      }
    }
    return others;
  }

  private static String host(InetSocketAddress address) {
    return address.getAddress().getHostAddress();
  }
}
