package io.gossip;

import io.gossip.crypto.Key;
import io.gossip.netty.Encryption;
import io.gossip.seed.SeedSource;
import io.gossip.swim.Seed;
import io.netty.util.NetUtil;
import java.net.Inet6Address;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/**
 * The rule that a node without a key stays on its machine. Hosts are judged by their text, so that
 * a name server cannot change the outcome.
 */
final class LoopbackRule {

  private static final String MAKE_KEY =
      "Give all members the same key in gossip.encryption.keys (GossipNodeBuilder.encryption). The"
          + " command 'head -c 32 /dev/urandom | base64' makes one";

  private LoopbackRule() {}

  /**
   * Returns the address on which the node may listen; {@code null} for all.
   *
   * @throws KeyRequiredException if the node needs a key, or a better one
   */
  static @Nullable InetAddress bindHost(GossipNodeBuilder node) {
    Encryption encryption = node.encryption;
    Key weak = encryption == null ? null : encryption.keyring().weakKey();
    if (encryption == null ? node.isInsecure : weak == null) {
      return node.bindHost;
    }
    String beyond = whatReachesBeyond(node);
    if (weak != null && (beyond != null || (node.bindHost == null && node.seeds.isEmpty()))) {
      throw weakKey(weak); // a first node with a key is meant for other machines
    }
    if (beyond != null) {
      throw new KeyRequiredException(
          "The gossip node has no key, so it must stay on this machine, but " + beyond,
          MAKE_KEY
              + ". If each process in the network may join the cluster and get its calls, set"
              + " gossip.security.insecure=true (GossipNodeBuilder.insecure) instead");
    }
    return node.bindHost != null ? node.bindHost : loopbackFor(node);
  }

  /** Returns the refusal of a key that can be guessed. */
  static KeyRequiredException weakKey(Key key) {
    return new KeyRequiredException(
        "The gossip "
            + key
            + " can be guessed, because it has at most "
            + Key.WEAK_VARIETY
            + " different bytes. Only a node on loopback takes such a key",
        MAKE_KEY);
  }

  private static @Nullable String whatReachesBeyond(GossipNodeBuilder node) {
    for (Seed seed : node.seeds) {
      if (!isLoopback(seed.host())) {
        return "it has the seed " + seed + " (gossip.seeds)";
      }
    }
    SeedSource source = node.seedSources.isEmpty() ? node.laterSeeds : node.seedSources.getFirst();
    if (source != null) {
      return "it takes seeds from " + source.name();
    }
    if (node.bindHost != null && !node.bindHost.isLoopbackAddress()) {
      return "it would listen on " + node.bindHost.getHostAddress() + " (gossip.bind.host)";
    }
    String announced = node.address.host();
    return announced == null || isLoopback(announced)
        ? null
        : "it would announce " + announced + " (gossip.advertise.host)";
  }

  private static boolean isLoopback(String host) {
    InetAddress literal = literal(host);
    return literal == null ? host.equalsIgnoreCase("localhost") : literal.isLoopbackAddress();
  }

  private static InetAddress loopbackFor(GossipNodeBuilder node) {
    String announced = node.address.host();
    InetAddress literal = announced == null ? null : literal(announced);
    if (literal != null) {
      return literal;
    }
    boolean hasIpv6Seed =
        !node.seeds.isEmpty() && literal(node.seeds.getFirst().host()) instanceof Inet6Address;
    return switch (node.address.family()) {
      case IPV4 -> NetUtil.LOCALHOST4;
      case IPV6 -> NetUtil.LOCALHOST6;
      case AUTO -> hasIpv6Seed ? NetUtil.LOCALHOST6 : InetAddress.getLoopbackAddress();
    };
  }

  private static @Nullable InetAddress literal(String host) {
    return NetUtil.createInetAddressFromIpAddressString(host);
  }
}
