package io.gossip;

import io.gossip.crypto.Authority;
import io.gossip.internal.io.NettyInWar;
import io.gossip.membership.Member;
import io.gossip.membership.NodeId;
import io.gossip.membership.OneLine;
import io.gossip.netty.AddressPreference;
import io.gossip.netty.Encryption;
import io.gossip.netty.MemberFilter;
import io.gossip.netty.NettyVersion;
import io.gossip.netty.Signing;
import io.gossip.netty.Tls;
import io.gossip.netty.TransportType;
import io.gossip.seed.SeedSource;
import io.gossip.swim.Seed;
import io.gossip.swim.SwimConfig;
import io.gossip.wire.TableName;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Builds a {@link GossipNode}. Every setting has a default. Not thread-safe. */
public final class GossipNodeBuilder {

  private static final String ID_CHARACTERS = "abcdefghijklmnopqrstuvwxyz234567";
  private static final int ID_LENGTH = 8;

  @Nullable NodeId id;
  @Nullable InetAddress bindHost;
  int bindPort = GossipNode.DEFAULT_PORT;
  int portAttempts = 1;
  AddressPreference address = AddressPreference.automatic();
  TransportType transport = TransportType.AUTO;
  List<Seed> seeds = List.of();
  @Nullable SeedSource laterSeeds;
  List<SeedSource> seedSources = List.of();
  String zone = "";
  Map<String, String> state = new TreeMap<>();
  @Nullable String cluster;
  SwimConfig swim = SwimConfig.lan();
  int eventQueueCapacity = 10_000;
  long messageBufferBytes = 32 << 20;
  List<String> allowedNetworks = List.of();
  @Nullable Encryption encryption;
  boolean isInsecure;
  @Nullable Tls tls;
  @Nullable Signing signing;
  @Nullable MemberFilter filter;
  @Nullable Authority registryAuthority;
  final Map<TableName, Authority> authorities = new EnumMap<>(TableName.class);

  GossipNodeBuilder() {
    NettyInWar.prepare();
  }

  /**
   * Sets the id of the node, which must be unique in the cluster. Default: {@code node-} and 8
   * random characters.
   */
  public GossipNodeBuilder id(String name) {
    this.id = new NodeId(name);
    return this;
  }

  /**
   * Sets the name of the cluster; only nodes with the same name join each other. It overrides
   * {@link SwimConfig#cluster()}. Default: {@code default}.
   */
  public GossipNodeBuilder cluster(String name) {
    this.cluster = name;
    return this;
  }

  /**
   * Sets the address to listen on. Default: all addresses of the machine, or loopback if the node
   * has no key.
   */
  public GossipNodeBuilder bindHost(@Nullable InetAddress host) {
    this.bindHost = host;
    return this;
  }

  /**
   * Sets the port to listen on, for UDP and TCP; 0 for any free port. Default: {@value
   * GossipNode#DEFAULT_PORT}.
   */
  public GossipNodeBuilder bindPort(int port) {
    if (port < 0 || port > 65535) {
      throw new IllegalArgumentException("bindPort must be 0 to 65535, but was " + port);
    }
    this.bindPort = port;
    return this;
  }

  /**
   * Sets how many ports to try, from {@link #bindPort(int)} on, until one is free. Default: 1. With
   * more than one, several nodes on one machine need no port settings of their own: a seed {@code
   * localhost} finds all of them.
   */
  public GossipNodeBuilder portAttempts(int attempts) {
    if (attempts < 1 || attempts > 1000) {
      throw new IllegalArgumentException("portAttempts must be 1 to 1000, but was " + attempts);
    }
    this.portAttempts = attempts;
    return this;
  }

  /**
   * Sets which address of the machine the node announces to the others. Default: {@link
   * AddressPreference#automatic()}.
   */
  public GossipNodeBuilder address(AddressPreference preference) {
    this.address = preference;
    return this;
  }

  /** Sets the I/O implementation for the sockets. Default: {@link TransportType#AUTO}. */
  public GossipNodeBuilder transport(TransportType type) {
    this.transport = type;
    return this;
  }

  /**
   * Sets the seeds, each as {@code host[:port]}: the addresses where the node asks to be taken into
   * the cluster. Default: none. See {@link Seed#parseAll}.
   */
  public GossipNodeBuilder seeds(String... hosts) {
    List<Seed> list = new ArrayList<>();
    for (String host : hosts) {
      if (host.isBlank()) {
        throw new IllegalArgumentException("seed must be host[:port], but was blank");
      }
      list.addAll(Seed.parseAll(host, GossipNode.DEFAULT_PORT));
    }
    return seeds(list);
  }

  /**
   * Sets the seeds: the addresses where the node asks to be taken into the cluster. Default: none.
   */
  public GossipNodeBuilder seeds(List<Seed> list) {
    this.seeds = List.copyOf(list);
    this.laterSeeds = null;
    return this;
  }

  /**
   * Sets seeds that may change. The node starts with the first ones, and each list of the source
   * replaces them. While the source fails, the last ones stay.
   */
  public GossipNodeBuilder changingSeeds(List<Seed> first, SeedSource later) {
    this.seeds = List.copyOf(first);
    this.laterSeeds = later;
    return this;
  }

  /** Sets the directories in which the node finds members, besides its seeds. Default: none. */
  public GossipNodeBuilder seedSources(List<? extends SeedSource> sources) {
    this.seedSources = List.copyOf(sources);
    return this;
  }

  /** Sets the zone (failure domain) that the node runs in, at most 64 bytes. Default: none. */
  public GossipNodeBuilder zone(String name) {
    boolean plain = name.chars().noneMatch(Character::isISOControl);
    if (!plain || name.getBytes(StandardCharsets.UTF_8).length > Member.MAX_ZONE_BYTES) {
      throw new IllegalArgumentException(
          "zone must have at most "
              + Member.MAX_ZONE_BYTES
              + " bytes and no control characters, but was '"
              + OneLine.of(name)
              + "'");
    }
    this.zone = name;
    return this;
  }

  /** Sets the initial state: keys and values that the node tells all members about itself. */
  public GossipNodeBuilder state(Map<String, String> initial) {
    this.state = new TreeMap<>(initial);
    return this;
  }

  /** Sets the values of the protocol, such as its timeouts. Default: {@link SwimConfig#lan()}. */
  public GossipNodeBuilder swim(SwimConfig config) {
    this.swim = config;
    return this;
  }

  /**
   * Sets how many events may wait for one listener. If more wait, they are dropped, and {@link
   * MembershipListener#onResync} is called. Default: 10,000.
   */
  public GossipNodeBuilder eventQueueCapacity(int capacity) {
    if (capacity < 1) {
      throw new IllegalArgumentException(
          "eventQueueCapacity must be positive, but was " + capacity);
    }
    this.eventQueueCapacity = capacity;
    return this;
  }

  /**
   * Sets the most memory for messages: those that wait for other members or for listeners, and
   * those kept for repairs. Default: 32 MiB.
   */
  public GossipNodeBuilder messageBufferBytes(long bytes) {
    if (bytes < 2 << 20) {
      throw new IllegalArgumentException(
          "messageBufferBytes must be at least 2 MiB, but was " + bytes);
    }
    this.messageBufferBytes = bytes;
    return this;
  }

  /**
   * Encrypts packets and streams with keys that all members share; {@code null}, the default, for
   * no encryption. Without a key, the node stays on its machine, unless it is {@link #insecure}.
   */
  public GossipNodeBuilder encryption(@Nullable Encryption protection) {
    this.encryption = protection;
    return this;
  }

  /**
   * Lets a node without a key form a cluster with other machines. Each process that reaches its
   * port can then join, and speak in the name of any member. Beside a key it has no effect.
   */
  public GossipNodeBuilder insecure() {
    this.isInsecure = true;
    return this;
  }

  /** Protects streams with TLS; {@code null}, the default, for no TLS. */
  public GossipNodeBuilder tls(@Nullable Tls protection) {
    this.tls = protection;
    return this;
  }

  /**
   * Signs what the node says about itself, and checks the signatures of the other members; {@code
   * null}, the default, for no signatures.
   */
  public GossipNodeBuilder signing(@Nullable Signing identity) {
    this.signing = identity;
    return this;
  }

  /**
   * Takes only settings that this authority has signed; {@code null}, the default, lets each member
   * write.
   */
  public GossipNodeBuilder settingsAuthority(@Nullable Authority authority) {
    authorities.compute(TableName.SETTINGS, (name, old) -> authority);
    return this;
  }

  /**
   * Holds and enforces the revocations that this authority has signed; {@code null}, the default,
   * for none.
   */
  public GossipNodeBuilder revocationAuthority(@Nullable Authority authority) {
    authorities.compute(TableName.REVOCATIONS, (name, old) -> authority);
    return this;
  }

  /**
   * Takes only leases and requests for a status that this authority has signed; {@code null}, the
   * default, lets each member write.
   */
  public GossipNodeBuilder registryAuthority(@Nullable Authority authority) {
    this.registryAuthority = authority;
    return this;
  }

  /** Sets which members the application accepts; {@code null}, the default, for all. */
  public GossipNodeBuilder memberFilter(@Nullable MemberFilter wanted) {
    this.filter = wanted;
    return this;
  }

  /**
   * Sets the networks from which this node accepts packets and streams, each as {@code 10.0.0.0/8}.
   * Packets and streams from other addresses are counted, and dropped without being read. Default:
   * all addresses.
   */
  public GossipNodeBuilder allowedNetworks(List<String> networks) {
    this.allowedNetworks = List.copyOf(networks);
    return this;
  }

  /**
   * Creates the node, without starting it.
   *
   * @throws IllegalArgumentException if the initial state or the name of the cluster exceeds a
   *     limit, if an allowed network is not valid, or if the largest packet size leaves too little
   *     room beside encryption and signatures
   * @throws KeyRequiredException if the node would reach beyond its machine without a key, or with
   *     one that can be guessed
   * @throws UnsupportedVersionException if Netty is older than 4.2
   */
  public GossipNode build() {
    String outdated = NettyVersion.outdated();
    if (outdated != null) {
      throw new UnsupportedVersionException(
          NettyVersion.NEEDED,
          outdated,
          "Use one version from 4.2 on for all jars of Netty: look for a property netty.version, a"
              + " BOM or a dependency that sets the old one");
    }
    return new GossipNode(this);
  }

  static NodeId randomId() {
    SecureRandom random = new SecureRandom();
    StringBuilder name = new StringBuilder("node-");
    for (int i = 0; i < ID_LENGTH; i++) {
      name.append(ID_CHARACTERS.charAt(random.nextInt(ID_CHARACTERS.length())));
    }
    return new NodeId(name.toString());
  }
}
