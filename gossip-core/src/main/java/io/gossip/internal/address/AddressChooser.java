package io.gossip.internal.address;

import io.gossip.membership.AddressText;
import io.gossip.netty.AddressPreference;
import io.gossip.netty.IpAddresses;
import io.gossip.netty.PreferredNetwork;
import io.gossip.netty.ShellStartException;
import io.gossip.swim.Seed;
import io.netty.util.NetUtil;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the address to announce. It takes the first of these that exists: the configured host,
 * the address that the node listens on, an address in a preferred network, the address on the route
 * to the first seed, the address with the default route, the first interface that others can reach,
 * loopback.
 */
public final class AddressChooser {

  private static final InetAddress BROADCAST = literal("255.255.255.255").getAddress();

  /** Longest wait for the address of a configured host. Without it there is nothing to announce. */
  static final long HOST_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Longest wait for the addresses of all seeds together. They are only a hint. */
  static final long SEEDS_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * Addresses for documentation (RFC 5737, RFC 3849), which no host has: the route to them is the
   * default route. Nothing is sent to them.
   */
  private static final List<InetSocketAddress> ANYWHERE =
      List.of(literal("192.0.2.1"), literal("2001:db8::1"));

  private static final Logger log = LoggerFactory.getLogger(AddressChooser.class);

  private final AddressPreference preference;
  private final List<Pattern> ignoredInterfaces;
  private final SeedResolver resolver;
  private final Function<InetSocketAddress, @Nullable InetAddress> route;
  private final Supplier<List<LocalAddress>> localAddresses;
  private final Predicate<InetAddress> isLocal;

  public AddressChooser(AddressPreference preference, SeedResolver resolver) {
    this(
        preference,
        resolver,
        AddressChooser::sourceTowards,
        LocalAddress::all,
        LocalAddress::isOfThisMachine);
  }

  AddressChooser(
      AddressPreference preference,
      SeedResolver resolver,
      Function<InetSocketAddress, @Nullable InetAddress> route,
      Supplier<List<LocalAddress>> localAddresses,
      Predicate<InetAddress> isLocal) {
    this.preference = preference;
    this.ignoredInterfaces = preference.ignoredInterfaces().stream().map(Pattern::compile).toList();
    this.resolver = resolver;
    this.route = route;
    this.localAddresses = localAddresses;
    this.isLocal = isLocal;
  }

  /**
   * Chooses the address at the start.
   *
   * @param bound the address that the node listens on; {@code null} for all
   * @throws ShellStartException if the configured host has no address
   */
  public AdvertisedAddress choose(@Nullable InetAddress bound, List<Seed> seeds)
      throws ShellStartException {
    String host = preference.host();
    if (host != null) {
      return configured(host);
    }
    if (bound != null && !bound.isAnyLocalAddress()) {
      return new AdvertisedAddress(IpAddresses.plain(bound), "the address it listens on", false);
    }
    List<LocalAddress> candidates = candidates();
    AdvertisedAddress found = inPreferredNetwork(candidates);
    if (found == null && !preference.preferredNetworks().isEmpty()) {
      log.warn(
          "No address of this machine is in the preferred networks {}; the gossip node announces"
              + " another one. Correct gossip.advertise.preferred-networks, or set"
              + " gossip.advertise.host",
          preference.preferredNetworks());
    }
    if (found == null) {
      found = towardsSeeds(seeds);
    }
    if (found == null) {
      found = onInterface(candidates);
    }
    return found != null
        ? found
        : new AdvertisedAddress(
            IpAddresses.plain(InetAddress.getLoopbackAddress()), "no other address was found");
  }

  /**
   * Chooses again while the node runs, without asking a name server. If other members are known,
   * the address must be on the route to one of them. As at the start, only the route to a seed can
   * lead to an ignored interface: the seeds are the operator's choice, the members are not.
   *
   * @param isUsable whether the present address still serves other machines. If not, members that
   *     are behind ignored interfaces, such as containers, get an address of another interface
   * @return {@code null} if this machine has no address now that others can use
   */
  @Nullable AdvertisedAddress chooseAgain(
      List<InetSocketAddress> others, Collection<InetSocketAddress> seeds, boolean isUsable) {
    List<LocalAddress> candidates = candidates();
    AdvertisedAddress preferred = inPreferredNetwork(candidates);
    if (preferred != null) {
      return preferred;
    }
    boolean hasIgnoredRoute = false;
    for (InetSocketAddress other : others) {
      InetAddress local = isWanted(other.getAddress()) ? route.apply(other) : null;
      if (local == null || local.isAnyLocalAddress() || local.isLoopbackAddress()) {
        continue;
      }
      if (!isIgnored(local) || seeds.stream().map(route).anyMatch(local::equals)) {
        return new AdvertisedAddress(
            local, "this machine's address on the route to " + other.getAddress().getHostAddress());
      }
      hasIgnoredRoute = true;
    }
    return others.isEmpty() || (hasIgnoredRoute && !isUsable) ? onInterface(candidates) : null;
  }

  /**
   * Returns whether this machine has the address. The route to a machine's own address starts at
   * that address, unless it is a further address of its interface. Only then are the interfaces
   * searched, because a machine may have hundreds of them.
   */
  boolean isHere(InetSocketAddress address) {
    return address.getAddress().equals(route.apply(address)) || isLocal.test(address.getAddress());
  }

  /**
   * Returns whether this machine has several addresses of this kind, so that datagrams to others
   * might leave from another one.
   */
  boolean isOneOfSeveral(InetAddress address) {
    return localAddresses.get().stream()
        .filter(LocalAddress::canBeAnnounced)
        .map(LocalAddress::address)
        .anyMatch(other ->
            !other.isLoopbackAddress()
                && !IpAddresses.plain(other).equals(address)
                && other.getClass() == address.getClass());
  }

  private AdvertisedAddress configured(String host) throws ShellStartException {
    List<InetAddress> addresses =
        resolver.await(host, HOST_NANOS).stream().filter(this::isWanted).toList();
    if (addresses.isEmpty()) {
      throw ShellStartException.because(
          "advertise host '" + host + "' has no " + familyName() + " address", null);
    }
    InetAddress address =
        addresses.stream()
            .filter(Inet4Address.class::isInstance)
            .findFirst()
            .orElse(addresses.get(0));
    String problem = problem(address);
    if (problem != null) {
      throw ShellStartException.because(
          "gossip.advertise.host (AddressPreference.host) is "
              + host
              + ", "
              + problem
              + ": set an address or a name at which other members reach this node, or leave it"
              + " unset to have one chosen",
          null);
    }
    return new AdvertisedAddress(address, "configured as " + host, false);
  }

  /** Returns why other members cannot use the address; {@code null} if they can. */
  private @Nullable String problem(InetAddress address) {
    if (address.isAnyLocalAddress()) {
      return "which stands for all addresses of a machine";
    } else if (address.isMulticastAddress()) {
      return "a multicast address";
    } else if (address.equals(BROADCAST)
        || localAddresses.get().stream().anyMatch(a -> address.equals(a.broadcast()))) {
      return "a broadcast address";
    } else if (address instanceof Inet6Address && address.isLinkLocalAddress()) {
      return "a link-local address, which means nothing on other machines";
    }
    return null;
  }

  /**
   * Looks up the configured host again, if there is one. Does not wait.
   *
   * @param found receives the address, on any thread
   */
  void lookUpAgain(Consumer<InetAddress> found) {
    String host = preference.host();
    if (host == null) {
      return;
    }
    resolver.resolve(
        new Seed(host, 1),
        addresses ->
            addresses.stream()
                .map(InetSocketAddress::getAddress)
                .filter(address -> isWanted(address) && problem(address) == null)
                .findFirst()
                .ifPresent(found));
  }

  private List<LocalAddress> candidates() {
    return localAddresses.get().stream()
        .filter(LocalAddress::canBeAnnounced)
        .filter(a -> isWanted(a.address()) && !isIgnored(a))
        .toList();
  }

  private boolean isIgnored(InetAddress address) {
    return localAddresses.get().stream()
        .anyMatch(a -> IpAddresses.plain(a.address()).equals(address) && isIgnored(a));
  }

  private boolean isIgnored(LocalAddress address) {
    return ignoredInterfaces.stream().anyMatch(p -> p.matcher(address.interfaceName()).matches());
  }

  private @Nullable AdvertisedAddress inPreferredNetwork(List<LocalAddress> candidates) {
    for (String text : preference.preferredNetworks()) {
      PreferredNetwork network = PreferredNetwork.parse(text);
      for (LocalAddress candidate : candidates) {
        if (network.contains(candidate.address())) {
          return new AdvertisedAddress(
              IpAddresses.plain(candidate.address()),
              "in preferred network " + text + ", on " + candidate.interfaceName());
        }
      }
    }
    return null;
  }

  private @Nullable AdvertisedAddress towardsSeeds(List<Seed> seeds) {
    long deadline = System.nanoTime() + SEEDS_NANOS;
    boolean onlyLoopback = true;
    AdvertisedAddress loopback = null;
    Map<Seed, CompletableFuture<List<InetAddress>>> lookUps = new LinkedHashMap<>();
    seeds.stream()
        .limit(SeedResolver.MAX_AT_ONCE / 2) // the join needs threads too
        .forEach(seed -> lookUps.put(seed, resolver.begin(seed.host())));
    for (Map.Entry<Seed, CompletableFuture<List<InetAddress>>> each : lookUps.entrySet()) {
      Seed seed = each.getKey();
      List<InetAddress> addresses =
          SeedResolver.await(each.getValue(), deadline - System.nanoTime());
      onlyLoopback &= !addresses.isEmpty();
      for (InetAddress address : addresses) {
        onlyLoopback &= address.isLoopbackAddress();
        InetAddress local =
            isWanted(address) ? route.apply(new InetSocketAddress(address, seed.port())) : null;
        if (local == null || local.isAnyLocalAddress()) {
          continue;
        }
        if (!local.isLoopbackAddress()) {
          return new AdvertisedAddress(
              local, "this machine's address on the route to seed " + seed);
        }
        if (loopback == null) {
          loopback = new AdvertisedAddress(local, "all seeds are loopback addresses");
        }
      }
    }
    return onlyLoopback ? loopback : null;
  }

  private @Nullable AdvertisedAddress onInterface(List<LocalAddress> candidates) {
    List<LocalAddress> reaching = candidates.stream().filter(LocalAddress::reachesOthers).toList();
    for (InetSocketAddress anywhere : ANYWHERE) {
      InetAddress local = isWanted(anywhere.getAddress()) ? route.apply(anywhere) : null;
      for (LocalAddress candidate : reaching) {
        if (local != null && IpAddresses.plain(candidate.address()).equals(local)) {
          return new AdvertisedAddress(
              local, "on " + candidate.interfaceName() + ", which has the default route");
        }
      }
    }
    return reaching.stream()
        .min(Comparator.comparingInt(LocalAddress::rank).thenComparingInt(LocalAddress::index))
        .map(a -> new AdvertisedAddress(IpAddresses.plain(a.address()), "on " + a.interfaceName()))
        .orElse(null);
  }

  private boolean isWanted(InetAddress address) {
    return switch (preference.family()) {
      case AUTO -> true;
      case IPV4 -> address instanceof Inet4Address;
      case IPV6 -> !(address instanceof Inet4Address);
    };
  }

  private String familyName() {
    return switch (preference.family()) {
      case AUTO -> "IP";
      case IPV4 -> "IPv4";
      case IPV6 -> "IPv6";
    };
  }

  private static InetSocketAddress literal(String address) {
    return new InetSocketAddress(NetUtil.createInetAddressFromIpAddressString(address), 9);
  }

  /**
   * Returns the address that the kernel would send from. Connecting a datagram socket sends
   * nothing.
   */
  private static @Nullable InetAddress sourceTowards(InetSocketAddress target) {
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.connect(target);
      return IpAddresses.plain(socket.getLocalAddress());
    } catch (SocketException e) {
      log.debug("No route to {}", AddressText.of(target), e);
      return null;
    }
  }
}
