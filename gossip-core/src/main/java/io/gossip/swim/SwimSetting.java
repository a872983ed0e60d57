package io.gossip.swim;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A setting of the engine, with its name and its default. The builder, the properties of Spring
 * applications and the scenarios of the simulator all read this list.
 *
 * <p>A new setting is one more constant that is made by {@link #of}; the engine reads it with
 * {@link SwimConfig#get}. The settings that are components of {@link SwimConfig} are described and
 * checked there.
 *
 * @param <T> the type of its values
 */
public final class SwimSetting<T> {
  private static final List<SwimSetting<?>> ALL = new ArrayList<>();

  static final SwimSetting<String> CLUSTER = component("cluster", "default", SwimConfig::cluster);
  static final SwimSetting<Duration> PROBE_INTERVAL =
      component("probeInterval", Duration.ofSeconds(1), SwimConfig::probeInterval);
  static final SwimSetting<Duration> PROBE_TIMEOUT =
      component("probeTimeout", Duration.ofMillis(500), SwimConfig::probeTimeout);
  static final SwimSetting<Duration> PROBE_TIMEOUT_FLOOR =
      component("probeTimeoutFloor", Duration.ofMillis(50), SwimConfig::probeTimeoutFloor);
  static final SwimSetting<Integer> RELAYS = component("relays", 3, SwimConfig::relays);
  static final SwimSetting<Boolean> STREAM_PING =
      component("streamPing", true, SwimConfig::streamPing);
  static final SwimSetting<Integer> WATCH_LINKS =
      component("watchLinks", 3, SwimConfig::watchLinks);
  static final SwimSetting<Double> SUSPICION_MULTIPLIER =
      component("suspicionMultiplier", 2.0, SwimConfig::suspicionMultiplier);
  static final SwimSetting<Double> SUSPICION_MAX_MULTIPLIER =
      component("suspicionMaxMultiplier", 6.0, SwimConfig::suspicionMaxMultiplier);
  static final SwimSetting<Integer> CONFIRMATIONS =
      component("confirmations", 2, SwimConfig::confirmations);
  static final SwimSetting<Duration> UNRESPONSIVE_FLOOR =
      component("unresponsiveFloor", Duration.ofSeconds(10), SwimConfig::unresponsiveFloor);
  static final SwimSetting<Integer> MAX_LOCAL_HEALTH =
      component("maxLocalHealth", 7, SwimConfig::maxLocalHealth);
  static final SwimSetting<Duration> DEAF_HOLD =
      component("deafHold", Duration.ofSeconds(30), SwimConfig::deafHold);
  static final SwimSetting<Double> DEATH_SHARE =
      component("deathShare", 0.2, SwimConfig::deathShare);
  static final SwimSetting<Duration> PARTITION_HOLD =
      component("partitionHold", Duration.ofMinutes(5), SwimConfig::partitionHold);
  static final SwimSetting<Duration> GOSSIP_INTERVAL =
      component("gossipInterval", Duration.ofMillis(200), SwimConfig::gossipInterval);
  static final SwimSetting<Duration> EAGER_INTERVAL =
      component("eagerInterval", Duration.ofMillis(20), SwimConfig::eagerInterval);
  static final SwimSetting<Integer> EAGER_ROUNDS =
      component("eagerRounds", 50, SwimConfig::eagerRounds);
  static final SwimSetting<Integer> FANOUT = component("fanout", 3, SwimConfig::fanout);
  static final SwimSetting<Double> CROSS_ZONE_SHARE =
      component("crossZoneShare", 0.25, SwimConfig::crossZoneShare);
  static final SwimSetting<Integer> RETRANSMIT_MULTIPLIER =
      component("retransmitMultiplier", 4, SwimConfig::retransmitMultiplier);
  static final SwimSetting<GossipMode> MODE =
      component("mode", GossipMode.PUSH_PULL, SwimConfig::mode);
  static final SwimSetting<Integer> MAX_PACKET_SIZE =
      component("maxPacketSize", 1400, SwimConfig::maxPacketSize);
  static final SwimSetting<Integer> DATAGRAM_OVERHEAD =
      component("datagramOverhead", 0, SwimConfig::datagramOverhead);
  static final SwimSetting<Integer> FRAME_OVERHEAD =
      component("frameOverhead", 4, SwimConfig::frameOverhead);
  static final SwimSetting<Integer> BANDWIDTH =
      component("bandwidth", 40_000, SwimConfig::bandwidth);
  static final SwimSetting<Duration> SYNC_INTERVAL =
      component("syncInterval", Duration.ofMillis(500), SwimConfig::syncInterval);
  static final SwimSetting<Duration> RECONNECT_INTERVAL =
      component("reconnectInterval", Duration.ofSeconds(4), SwimConfig::reconnectInterval);
  static final SwimSetting<Duration> JOIN_TIMEOUT =
      component("joinTimeout", Duration.ofSeconds(5), SwimConfig::joinTimeout);
  static final SwimSetting<Duration> JOIN_RETRY_INITIAL =
      component("joinRetryInitial", Duration.ofMillis(500), SwimConfig::joinRetryInitial);
  static final SwimSetting<Duration> JOIN_RETRY_MAX =
      component("joinRetryMax", Duration.ofSeconds(30), SwimConfig::joinRetryMax);
  static final SwimSetting<Integer> MAX_JOINS = component("maxJoins", 64, SwimConfig::maxJoins);
  static final SwimSetting<Duration> LEAVE_TIMEOUT =
      component("leaveTimeout", Duration.ofSeconds(3), SwimConfig::leaveTimeout);
  static final SwimSetting<Duration> DEPARTED_RETENTION =
      component("departedRetention", Duration.ofHours(1), SwimConfig::departedRetention);
  static final SwimSetting<Duration> TOMBSTONE_RETENTION =
      component("tombstoneRetention", Duration.ofHours(24), SwimConfig::tombstoneRetention);
  static final SwimSetting<Integer> TRAIL_LENGTH =
      component("trailLength", 8, SwimConfig::trailLength);
  static final SwimSetting<Integer> MAX_MEMBERS =
      component("maxMembers", 20_000, SwimConfig::maxMembers);
  static final SwimSetting<Integer> MAX_TOMBSTONES =
      component("maxTombstones", 20_000, SwimConfig::maxTombstones);

  /** Shortest pause of the own process that is reported as a problem. */
  public static final SwimSetting<Duration> PAUSE_WARNING =
      of("pauseWarning", Duration.ofSeconds(2), Duration.ZERO);

  private final String name;
  private final T defaultValue;
  private final @Nullable Function<SwimConfig, T> component;
  private final Consumer<T> rule;

  private SwimSetting(
      String name, T defaultValue, @Nullable Function<SwimConfig, T> component, Consumer<T> rule) {
    this.name = name;
    this.defaultValue = defaultValue;
    this.component = component;
    this.rule = rule;
    ALL.add(this);
  }

  /** Defines a setting whose values are at least {@code min}. */
  static <T extends Comparable<T>> SwimSetting<T> of(String name, T defaultValue, T min) {
    return new SwimSetting<>(
        name,
        defaultValue,
        null,
        value -> SwimConfig.check(value.compareTo(min) >= 0, name, value, "be at least " + min));
  }

  private static <T> SwimSetting<T> component(
      String name, T defaultValue, Function<SwimConfig, T> component) {
    return new SwimSetting<>(name, defaultValue, component, value -> {});
  }

  /** Returns all settings. */
  public static List<SwimSetting<?>> all() {
    return Collections.unmodifiableList(ALL);
  }

  /** Returns the name, such as {@code probeInterval}. */
  public String name() {
    return name;
  }

  /** Returns the type of the values. */
  @SuppressWarnings("unchecked") // the types of all settings are final
  public Class<T> type() {
    return (Class<T>) defaultValue.getClass();
  }

  T valueIn(SwimConfig config) {
    return component == null ? valueIn(config.further()) : component.apply(config);
  }

  T valueIn(Map<SwimSetting<?>, Object> values) {
    return type().cast(values.getOrDefault(this, defaultValue));
  }

  /** Returns the checked values of the settings that are no components of {@link SwimConfig}. */
  static Map<SwimSetting<?>, Object> further(Map<SwimSetting<?>, Object> values) {
    Map<SwimSetting<?>, Object> further = new LinkedHashMap<>();
    for (SwimSetting<?> setting : ALL) {
      if (setting.component == null) {
        further.put(setting, setting.checkedValueIn(values));
      }
    }
    return Collections.unmodifiableMap(further);
  }

  private T checkedValueIn(Map<SwimSetting<?>, Object> values) {
    T value = valueIn(values);
    rule.accept(value);
    return value;
  }

  @Override
  public String toString() {
    return name;
  }
}
