package io.gossip.spring.node;

import io.gossip.spring.GossipProperties;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.SwimConfigBuilder;
import io.gossip.swim.SwimSetting;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.bind.BindResult;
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

  /** Settings whose properties are sizes, such as 32KB. */
  private static final Set<String> SIZES = Set.of("bandwidth", "maxPacketSize");

  private static final Pattern BROKEN_RULE =
      Pattern.compile("(?<name>\\w+) (?<rule>must .*), but was (?<value>.*)", Pattern.DOTALL);
  private static final Pattern OTHER_NAME = Pattern.compile("\\b[a-z]+(?:[A-Z][a-z]+)+\\b");

  private SwimConfigs() {}

  /**
   * Returns the settings.
   *
   * @throws InvalidGossipPropertyException if one of them is invalid
   */
  public static SwimConfig of(GossipProperties gossip, Binder binder) {
    SwimConfigBuilder builder = profile(gossip.profile()).toBuilder();
    SwimSetting.all().stream()
        .filter(SwimConfigs::hasProperty)
        .forEach(setting -> bind(setting, binder, builder));
    return build(builder);
  }

  private static SwimConfig profile(GossipProperties.Profile profile) {
    return switch (profile) {
      case LOCAL -> SwimConfig.local();
      case LAN -> SwimConfig.lan();
      case WAN -> SwimConfig.wan();
    };
  }

  /** Returns whether users set this. The node knows the overheads of its packets itself. */
  static boolean hasProperty(SwimSetting<?> setting) {
    return !setting.name().endsWith("Overhead");
  }

  private static <T> void bind(SwimSetting<T> setting, Binder binder, SwimConfigBuilder builder) {
    String property = property(setting.name());
    BindResult<?> value =
        SIZES.contains(setting.name())
            ? binder.bind(property, DataSize.class).map(size -> bytes(property, size))
            : binder.bind(property, setting.type());
    value.ifBound(bound -> builder.set(setting, setting.type().cast(bound)));
  }

  private static int bytes(String property, DataSize size) {
    if (size.toBytes() > Integer.MAX_VALUE) {
      throw new InvalidGossipPropertyException(property, size, "must be less than 2GB");
    }
    return (int) size.toBytes();
  }

  private static SwimConfig build(SwimConfigBuilder builder) {
    try {
      return builder.build();
    } catch (IllegalArgumentException e) {
      Matcher brokenRule = BROKEN_RULE.matcher(String.valueOf(e.getMessage()));
      if (!brokenRule.matches()) {
        throw e;
      }
      InvalidGossipPropertyException named =
          new InvalidGossipPropertyException(
              property(brokenRule.group("name")),
              brokenRule.group("value"),
              OTHER_NAME
                  .matcher(brokenRule.group("rule"))
                  .replaceAll(other -> property(other.group())));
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
