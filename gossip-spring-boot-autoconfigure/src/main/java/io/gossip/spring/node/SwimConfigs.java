package io.gossip.spring.node;

import io.gossip.spring.GossipProperties;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.gossip.swim.GossipMode;
import io.gossip.swim.InvalidSettingException;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.SwimConfigBuilder;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.util.unit.DataSize;

/**
 * Creates the settings of the protocol from the profile and from the properties that override it.
 */
public final class SwimConfigs {

  /** Properties that are not called {@code gossip.swim.} and the hyphenated name of the setting. */
  private static final Map<String, String> PROPERTIES =
      Map.ofEntries(
          Map.entry("cluster", "gossip.cluster-name"),
          Map.entry("relays", "gossip.swim.indirect-probes"),
          Map.entry("streamPing", "gossip.swim.tcp-fallback-probe"),
          Map.entry("fanout", "gossip.swim.gossip-fanout"),
          Map.entry("mode", "gossip.swim.gossip-mode"),
          Map.entry("maxPacketSize", "gossip.transport.max-packet-size"),
          Map.entry("joinTimeout", "gossip.join.timeout"),
          Map.entry("joinRetryInitial", "gossip.join.retry-initial"),
          Map.entry("joinRetryMax", "gossip.join.retry-max"),
          Map.entry("leaveTimeout", "gossip.shutdown.leave-timeout"),
          Map.entry("departedRetention", "gossip.swim.dead-retention"),
          Map.entry("tombstoneRetention", "gossip.swim.tombstone-timeout"));

  private static final Pattern OTHER_NAME = Pattern.compile("\\b[a-z]+(?:[A-Z][a-z]+)+\\b");

  private final Binder binder;

  private SwimConfigs(Binder binder) {
    this.binder = binder;
  }

  /**
   * Returns the settings.
   *
   * @throws InvalidGossipPropertyException if one of them is invalid
   */
  public static SwimConfig of(GossipProperties gossip, Binder binder) {
    return build(new SwimConfigs(binder).override(profile(gossip.profile())));
  }

  private static SwimConfig profile(GossipProperties.Profile profile) {
    return switch (profile) {
      case LOCAL -> SwimConfig.local();
      case LAN -> SwimConfig.lan();
      case WAN -> SwimConfig.wan();
    };
  }

  /** The node knows the overheads of its packets itself, so they have no property. */
  private SwimConfigBuilder override(SwimConfig usual) {
    return usual.toBuilder()
        .cluster(read("cluster", String.class, usual.cluster()))
        .probeInterval(read("probeInterval", Duration.class, usual.probeInterval()))
        .probeTimeout(read("probeTimeout", Duration.class, usual.probeTimeout()))
        .probeTimeoutFloor(read("probeTimeoutFloor", Duration.class, usual.probeTimeoutFloor()))
        .relays(read("relays", Integer.class, usual.relays()))
        .streamPing(read("streamPing", Boolean.class, usual.streamPing()))
        .watchLinks(read("watchLinks", Integer.class, usual.watchLinks()))
        .suspicionMultiplier(read("suspicionMultiplier", Double.class, usual.suspicionMultiplier()))
        .suspicionMaxMultiplier(
            read("suspicionMaxMultiplier", Double.class, usual.suspicionMaxMultiplier()))
        .confirmations(read("confirmations", Integer.class, usual.confirmations()))
        .unresponsiveFloor(read("unresponsiveFloor", Duration.class, usual.unresponsiveFloor()))
        .maxLocalHealth(read("maxLocalHealth", Integer.class, usual.maxLocalHealth()))
        .deafHold(read("deafHold", Duration.class, usual.deafHold()))
        .deathShare(read("deathShare", Double.class, usual.deathShare()))
        .partitionHold(read("partitionHold", Duration.class, usual.partitionHold()))
        .gossipInterval(read("gossipInterval", Duration.class, usual.gossipInterval()))
        .eagerInterval(read("eagerInterval", Duration.class, usual.eagerInterval()))
        .eagerRounds(read("eagerRounds", Integer.class, usual.eagerRounds()))
        .fanout(read("fanout", Integer.class, usual.fanout()))
        .crossZoneShare(read("crossZoneShare", Double.class, usual.crossZoneShare()))
        .retransmitMultiplier(
            read("retransmitMultiplier", Integer.class, usual.retransmitMultiplier()))
        .mode(read("mode", GossipMode.class, usual.mode()))
        .maxPacketSize(bytes("maxPacketSize", usual.maxPacketSize()))
        .bandwidth(bytes("bandwidth", usual.bandwidth()))
        .syncInterval(read("syncInterval", Duration.class, usual.syncInterval()))
        .reconnectInterval(read("reconnectInterval", Duration.class, usual.reconnectInterval()))
        .joinTimeout(read("joinTimeout", Duration.class, usual.joinTimeout()))
        .joinRetryInitial(read("joinRetryInitial", Duration.class, usual.joinRetryInitial()))
        .joinRetryMax(read("joinRetryMax", Duration.class, usual.joinRetryMax()))
        .maxJoins(read("maxJoins", Integer.class, usual.maxJoins()))
        .leaveTimeout(read("leaveTimeout", Duration.class, usual.leaveTimeout()))
        .departedRetention(read("departedRetention", Duration.class, usual.departedRetention()))
        .tombstoneRetention(read("tombstoneRetention", Duration.class, usual.tombstoneRetention()))
        .trailLength(read("trailLength", Integer.class, usual.trailLength()))
        .maxMembers(read("maxMembers", Integer.class, usual.maxMembers()))
        .maxTombstones(read("maxTombstones", Integer.class, usual.maxTombstones()))
        .pauseWarning(read("pauseWarning", Duration.class, usual.pauseWarning()));
  }

  private <T> T read(String setting, Class<T> type, T usual) {
    return Objects.requireNonNullElse(binder.bind(property(setting), type).orElse(null), usual);
  }

  private int bytes(String setting, int usual) {
    DataSize size = read(setting, DataSize.class, DataSize.ofBytes(usual));
    if (size.toBytes() > Integer.MAX_VALUE) {
      throw new InvalidGossipPropertyException(property(setting), size, "must be less than 2GB");
    }
    return (int) size.toBytes();
  }

  private static SwimConfig build(SwimConfigBuilder builder) {
    try {
      return builder.build();
    } catch (InvalidSettingException e) {
      String rule = OTHER_NAME.matcher(e.rule).replaceAll(other -> property(other.group()));
      InvalidGossipPropertyException named =
          new InvalidGossipPropertyException(property(e.name), e.value, rule);
      named.initCause(e);
      throw named;
    }
  }

  /** Returns the property for a setting. */
  static String property(String component) {
    return PROPERTIES.getOrDefault(
        component, "gossip.swim." + DataObjectPropertyName.toDashedForm(component));
  }
}
