package io.gossip.spring.node;

import io.gossip.GossipNode;
import io.gossip.GossipNodeBuilder;
import io.gossip.crypto.PacketCipher;
import io.gossip.membership.Member;
import io.gossip.membership.NodeId;
import io.gossip.netty.Encryption;
import io.gossip.netty.MemberFilter;
import io.gossip.netty.Protection;
import io.gossip.netty.Signing;
import io.gossip.seed.SeedSource;
import io.gossip.spring.GossipConnectionDetails;
import io.gossip.spring.GossipInstanceProperties;
import io.gossip.spring.GossipNodeCustomizer;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.gossip.spring.diagnostics.PropertyRules;
import io.gossip.swim.Seed;
import io.gossip.swim.SwimConfig;
import io.gossip.wire.Limits;
import io.gossip.wire.PacketWriter;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

/** Creates the node that the properties describe. */
public final class NodeFactory {

  private static final String BASE32 = "abcdefghijklmnopqrstuvwxyz234567";
  private static final int RANDOM_LENGTH = 8;
  private static final int MAX_NAME_LENGTH = 100;

  private final GossipProperties properties;
  private final GossipInstanceProperties instance;
  private final Environment environment;
  private @Nullable NodeId generated;
  private boolean hasSibling;
  private List<SeedSource> sources = List.of();
  private @Nullable SeedSource laterSeeds;

  /** Creates the factory of one node. */
  public NodeFactory(
      GossipProperties properties, GossipInstanceProperties instance, Environment environment) {
    this.properties = properties;
    this.instance = instance;
    this.environment = environment;
  }

  /** Notes that another context of the application has a node, which may have the default port. */
  public void besideSibling() {
    hasSibling = true;
  }

  /** Lets the running node ask these sources. */
  public NodeFactory withSources(List<SeedSource> asked) {
    sources = asked;
    return this;
  }

  /** Lets the running node ask a bean again that has given its seeds. */
  public void askAgain(GossipConnectionDetails connection) {
    laterSeeds =
        connection instanceof PropertiesConnectionDetails ? null : new ConnectionSeeds(connection);
  }

  /**
   * Returns the node, not started.
   *
   * @throws InvalidGossipPropertyException if a property has an invalid value
   */
  public GossipNode create(
      SwimConfig swim,
      List<String> seeds,
      StreamTlsFactory tls,
      @Nullable Signing signing,
      @Nullable MemberFilter filter,
      Stream<GossipNodeCustomizer> customizers) {
    GossipProperties.Bind bind = properties.bind();
    PropertyRules.between("gossip.bind.port", bind.port(), 0, 65_535);
    PropertyRules.between("gossip.bind.port-attempts", bind.portAttempts(), 1, 1000);
    PropertyRules.between(
        "gossip.events.queue-capacity", properties.events().queueCapacity(), 1, Integer.MAX_VALUE);
    if (instance.register()) {
      PropertyRules.plainKeys("gossip.instance.metadata", instance.metadata());
      PropertyRules.plainKeys("gossip.instance.ports", instance.ports());
    }
    List<Seed> parsed = parse(seeds);
    GossipNodeBuilder builder =
        GossipNode.builder()
            .id(id())
            .cluster(properties.clusterName())
            .bindHost(bind.host())
            .bindPort(bind.port())
            .portAttempts(portAttempts(parsed))
            .address(AddressPreferences.of(properties.advertise(), environment))
            .transport(properties.transport().type())
            .seeds(parsed)
            .seedSources(sources)
            .zone(zone())
            .swim(swim)
            .encryption(encryption(swim, signing != null))
            .tls(tls.create())
            .signing(signing)
            .memberFilter(filter)
            .allowedNetworks(allowedNetworks())
            .eventQueueCapacity(properties.events().queueCapacity());
    if (properties.security().insecure()) {
      builder.insecure();
    }
    if (laterSeeds != null) {
      builder.changingSeeds(parsed, laterSeeds);
    }
    customizers.forEach(customizer -> customizer.customize(builder));
    GossipNode node = builder.build();
    if (node.protection().hasTls()) {
      tls.follow(node);
    }
    return node;
  }

  /**
   * Returns how many ports the node tries. Without settings for the port, a range of ports is
   * shared by applications that only have seeds on this machine or only sources, and by the
   * contexts of one.
   */
  private int portAttempts(List<Seed> seeds) {
    boolean needsNoFixedPort =
        seeds.isEmpty() ? !sources.isEmpty() : SharedPorts.areTheOnlySeeds(seeds);
    return SharedPorts.areAllowed(environment) && (needsNoFixedPort || hasSibling)
        ? SharedPorts.COUNT
        : properties.bind().portAttempts();
  }

  private @Nullable Encryption encryption(SwimConfig swim, boolean signs) {
    Encryption encryption = EncryptionFactory.of(properties);
    int least =
        Limits.MIN_DATAGRAM_BYTES
            + (encryption == null ? 0 : PacketCipher.OVERHEAD)
            + (signs ? PacketWriter.SIGNATURE_OVERHEAD : 0);
    if (swim.maxPacketSize() < least) {
      throw new InvalidGossipPropertyException(
          "gossip.transport.max-packet-size",
          swim.maxPacketSize() + "B",
          "must be at least " + least + "B with the present settings of encryption and signatures");
    }
    return encryption;
  }

  private List<String> allowedNetworks() {
    List<String> networks = properties.security().allowedNetworks();
    try {
      Protection.check(networks);
    } catch (IllegalArgumentException e) {
      InvalidGossipPropertyException named =
          new InvalidGossipPropertyException(
              "gossip.security.allowed-networks",
              String.join(",", networks),
              "must be networks: " + e.getMessage());
      named.initCause(e);
      throw named;
    }
    return networks;
  }

  /** Returns the id that the properties set, or a new random one. */
  public String id() {
    String id = properties.nodeId();
    if (id == null || id.isBlank()) {
      generated = new NodeId(name() + "-" + random());
      return generated.value();
    }
    if (!NodeId.isValid(id)) {
      throw new InvalidGossipPropertyException(
          "gossip.node-id",
          id,
          "must have 1 to " + NodeId.MAX_BYTES + " bytes and no whitespace or control characters");
    }
    return id;
  }

  /** Returns the id that this factory has generated; {@code null} if the properties name one. */
  public @Nullable NodeId generatedId() {
    return generated;
  }

  private String name() {
    String name = environment.getProperty("spring.application.name", "application");
    String plain = name.replaceAll("[^A-Za-z0-9._-]+", "-");
    return plain.substring(0, Math.min(plain.length(), MAX_NAME_LENGTH));
  }

  private static String random() {
    SecureRandom random = new SecureRandom();
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < RANDOM_LENGTH; i++) {
      text.append(BASE32.charAt(random.nextInt(BASE32.length())));
    }
    return text.toString();
  }

  /** Returns the seeds. If a bean gives a wrong one, the error names that source. */
  public static List<String> seedsOf(GossipConnectionDetails connection) {
    List<String> seeds = connection.getSeeds();
    if (!(connection instanceof PropertiesConnectionDetails)) {
      try {
        parse(seeds);
      } catch (InvalidGossipPropertyException e) {
        InvalidGossipPropertyException named =
            new InvalidGossipPropertyException(
                e.property(),
                e.value(),
                "comes from a GossipConnectionDetails bean, and " + e.rule());
        named.initCause(e.getCause());
        throw named;
      }
    }
    return seeds;
  }

  /** Reads the texts of {@code gossip.seeds}. */
  public static List<Seed> parse(List<String> texts) {
    List<Seed> seeds = new ArrayList<>();
    for (String text : texts) {
      try {
        seeds.addAll(Seed.parseAll(text, GossipNode.DEFAULT_PORT)); // none if ${SEEDS:} is empty
      } catch (IllegalArgumentException e) {
        InvalidGossipPropertyException named =
            new InvalidGossipPropertyException(
                "gossip.seeds", text, "must be host[:port], with IPv6 addresses in brackets");
        named.initCause(e);
        throw named;
      }
    }
    return seeds;
  }

  private String zone() {
    String zone = zone(instance, environment);
    if (zone == null) {
      return "";
    }
    String property =
        instance.zone() == null ? "spring.cloud.loadbalancer.zone" : "gossip.instance.zone";
    PropertyRules.plain(property, zone);
    if (zone.getBytes(StandardCharsets.UTF_8).length > Member.MAX_ZONE_BYTES) {
      throw new InvalidGossipPropertyException(
          property, zone, "must have at most " + Member.MAX_ZONE_BYTES + " bytes");
    }
    return zone;
  }

  /** Returns the zone that the application runs in; {@code null} if none is set. */
  static @Nullable String zone(GossipInstanceProperties instance, Environment environment) {
    String zone = instance.zone();
    return zone == null ? environment.getProperty("spring.cloud.loadbalancer.zone") : zone;
  }
}
