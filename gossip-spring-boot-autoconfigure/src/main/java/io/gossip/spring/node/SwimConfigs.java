package io.gossip.spring.node;

import io.gossip.spring.GossipProperties;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.gossip.swim.GossipMode;
import io.gossip.swim.InvalidSettingException;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.SwimConfigBuilder;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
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
    SwimConfigBuilder builder = profile(gossip.profile()).toBuilder();
    new SwimConfigs(binder).bindAll(builder);
    return build(builder);
  }

  private static SwimConfig profile(GossipProperties.Profile profile) {
    return switch (profile) {
      case LOCAL -> SwimConfig.local();
      case LAN -> SwimConfig.lan();
      case WAN -> SwimConfig.wan();
    };
  }

  /** The node knows the overheads of its packets itself, so they have no property. */
  private void bindAll(SwimConfigBuilder builder) {
    bind("cluster", String.class, builder::cluster);
    bind("probeInterval", Duration.class, builder::probeInterval);
    bind("probeTimeout", Duration.class, builder::probeTimeout);
    bind("probeTimeoutFloor", Duration.class, builder::probeTimeoutFloor);
    bind("relays", Integer.class, builder::relays);
    bind("streamPing", Boolean.class, builder::streamPing);
    bind("watchLinks", Integer.class, builder::watchLinks);
    bind("suspicionMultiplier", Double.class, builder::suspicionMultiplier);
    bind("suspicionMaxMultiplier", Double.class, builder::suspicionMaxMultiplier);
    bind("confirmations", Integer.class, builder::confirmations);
    bind("unresponsiveFloor", Duration.class, builder::unresponsiveFloor);
    bind("maxLocalHealth", Integer.class, builder::maxLocalHealth);
    bind("deafHold", Duration.class, builder::deafHold);
    bind("deathShare", Double.class, builder::deathShare);
    bind("partitionHold", Duration.class, builder::partitionHold);
    bind("gossipInterval", Duration.class, builder::gossipInterval);
    bind("eagerInterval", Duration.class, builder::eagerInterval);
    bind("eagerRounds", Integer.class, builder::eagerRounds);
    bind("fanout", Integer.class, builder::fanout);
    bind("crossZoneShare", Double.class, builder::crossZoneShare);
    bind("retransmitMultiplier", Integer.class, builder::retransmitMultiplier);
    bind("mode", GossipMode.class, builder::mode);
    bind(
        "maxPacketSize",
        DataSize.class,
        size -> builder.maxPacketSize(bytes("maxPacketSize", size)));
    bind("bandwidth", DataSize.class, size -> builder.bandwidth(bytes("bandwidth", size)));
    bind("syncInterval", Duration.class, builder::syncInterval);
    bind("reconnectInterval", Duration.class, builder::reconnectInterval);
    bind("joinTimeout", Duration.class, builder::joinTimeout);
    bind("joinRetryInitial", Duration.class, builder::joinRetryInitial);
    bind("joinRetryMax", Duration.class, builder::joinRetryMax);
    bind("maxJoins", Integer.class, builder::maxJoins);
    bind("leaveTimeout", Duration.class, builder::leaveTimeout);
    bind("departedRetention", Duration.class, builder::departedRetention);
    bind("tombstoneRetention", Duration.class, builder::tombstoneRetention);
    bind("trailLength", Integer.class, builder::trailLength);
    bind("maxMembers", Integer.class, builder::maxMembers);
    bind("maxTombstones", Integer.class, builder::maxTombstones);
    bind("pauseWarning", Duration.class, builder::pauseWarning);
  }

  private <T> void bind(String setting, Class<T> type, Consumer<T> setter) {
    binder.bind(property(setting), type).ifBound(setter);
  }

  private static int bytes(String setting, DataSize size) {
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
