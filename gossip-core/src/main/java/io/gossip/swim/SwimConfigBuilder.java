package io.gossip.swim;

import java.time.Duration;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Builds a {@link SwimConfig}. Each method sets the parameter of the same name, which is described
 * there.
 */
public final class SwimConfigBuilder {
  private final Map<SwimSetting<?>, Object> values = new LinkedHashMap<>();
  private final Set<Rule> rules;

  SwimConfigBuilder() {
    rules = EnumSet.allOf(Rule.class);
  }

  SwimConfigBuilder(SwimConfig config) {
    rules = EnumSet.noneOf(Rule.class);
    rules.addAll(config.rules());
    SwimSetting.all().forEach(setting -> values.put(setting, config.get(setting)));
  }

  /** Sets any setting. */
  public <T> SwimConfigBuilder set(SwimSetting<T> setting, T value) {
    values.put(setting, value);
    return this;
  }

  /** See {@link SwimConfig#cluster()}. */
  public SwimConfigBuilder cluster(String value) {
    return set(SwimSetting.CLUSTER, value);
  }

  /** See {@link SwimConfig#probeInterval()}. */
  public SwimConfigBuilder probeInterval(Duration value) {
    return set(SwimSetting.PROBE_INTERVAL, value);
  }

  /** See {@link SwimConfig#probeTimeout()}. */
  public SwimConfigBuilder probeTimeout(Duration value) {
    return set(SwimSetting.PROBE_TIMEOUT, value);
  }

  /** See {@link SwimConfig#probeTimeoutFloor()}. */
  public SwimConfigBuilder probeTimeoutFloor(Duration value) {
    return set(SwimSetting.PROBE_TIMEOUT_FLOOR, value);
  }

  /** See {@link SwimConfig#relays()}. */
  public SwimConfigBuilder relays(int value) {
    return set(SwimSetting.RELAYS, value);
  }

  /** See {@link SwimConfig#streamPing()}. */
  public SwimConfigBuilder streamPing(boolean value) {
    return set(SwimSetting.STREAM_PING, value);
  }

  /** See {@link SwimConfig#watchLinks()}. */
  public SwimConfigBuilder watchLinks(int value) {
    return set(SwimSetting.WATCH_LINKS, value);
  }

  /** See {@link SwimConfig#suspicionMultiplier()}. */
  public SwimConfigBuilder suspicionMultiplier(double value) {
    return set(SwimSetting.SUSPICION_MULTIPLIER, value);
  }

  /** See {@link SwimConfig#suspicionMaxMultiplier()}. */
  public SwimConfigBuilder suspicionMaxMultiplier(double value) {
    return set(SwimSetting.SUSPICION_MAX_MULTIPLIER, value);
  }

  /** See {@link SwimConfig#confirmations()}. */
  public SwimConfigBuilder confirmations(int value) {
    return set(SwimSetting.CONFIRMATIONS, value);
  }

  /** See {@link SwimConfig#unresponsiveFloor()}. */
  public SwimConfigBuilder unresponsiveFloor(Duration value) {
    return set(SwimSetting.UNRESPONSIVE_FLOOR, value);
  }

  /** See {@link SwimConfig#maxLocalHealth()}. */
  public SwimConfigBuilder maxLocalHealth(int value) {
    return set(SwimSetting.MAX_LOCAL_HEALTH, value);
  }

  /** See {@link SwimConfig#deafHold()}. */
  public SwimConfigBuilder deafHold(Duration value) {
    return set(SwimSetting.DEAF_HOLD, value);
  }

  /** See {@link SwimConfig#deathShare()}. */
  public SwimConfigBuilder deathShare(double value) {
    return set(SwimSetting.DEATH_SHARE, value);
  }

  /** See {@link SwimConfig#partitionHold()}. */
  public SwimConfigBuilder partitionHold(Duration value) {
    return set(SwimSetting.PARTITION_HOLD, value);
  }

  /** See {@link SwimConfig#gossipInterval()}. */
  public SwimConfigBuilder gossipInterval(Duration value) {
    return set(SwimSetting.GOSSIP_INTERVAL, value);
  }

  /** See {@link SwimConfig#eagerInterval()}. */
  public SwimConfigBuilder eagerInterval(Duration value) {
    return set(SwimSetting.EAGER_INTERVAL, value);
  }

  /** See {@link SwimConfig#eagerRounds()}. */
  public SwimConfigBuilder eagerRounds(int value) {
    return set(SwimSetting.EAGER_ROUNDS, value);
  }

  /** See {@link SwimConfig#fanout()}. */
  public SwimConfigBuilder fanout(int value) {
    return set(SwimSetting.FANOUT, value);
  }

  /** See {@link SwimConfig#crossZoneShare()}. */
  public SwimConfigBuilder crossZoneShare(double value) {
    return set(SwimSetting.CROSS_ZONE_SHARE, value);
  }

  /** See {@link SwimConfig#retransmitMultiplier()}. */
  public SwimConfigBuilder retransmitMultiplier(int value) {
    return set(SwimSetting.RETRANSMIT_MULTIPLIER, value);
  }

  /** See {@link SwimConfig#mode()}. */
  public SwimConfigBuilder mode(GossipMode value) {
    return set(SwimSetting.MODE, value);
  }

  /** See {@link SwimConfig#maxPacketSize()}. */
  public SwimConfigBuilder maxPacketSize(int value) {
    return set(SwimSetting.MAX_PACKET_SIZE, value);
  }

  /** See {@link SwimConfig#datagramOverhead()}. */
  public SwimConfigBuilder datagramOverhead(int value) {
    return set(SwimSetting.DATAGRAM_OVERHEAD, value);
  }

  /** See {@link SwimConfig#frameOverhead()}. */
  public SwimConfigBuilder frameOverhead(int value) {
    return set(SwimSetting.FRAME_OVERHEAD, value);
  }

  /** See {@link SwimConfig#bandwidth()}. */
  public SwimConfigBuilder bandwidth(int value) {
    return set(SwimSetting.BANDWIDTH, value);
  }

  /** See {@link SwimConfig#syncInterval()}. */
  public SwimConfigBuilder syncInterval(Duration value) {
    return set(SwimSetting.SYNC_INTERVAL, value);
  }

  /** See {@link SwimConfig#reconnectInterval()}. */
  public SwimConfigBuilder reconnectInterval(Duration value) {
    return set(SwimSetting.RECONNECT_INTERVAL, value);
  }

  /** See {@link SwimConfig#joinTimeout()}. */
  public SwimConfigBuilder joinTimeout(Duration value) {
    return set(SwimSetting.JOIN_TIMEOUT, value);
  }

  /** See {@link SwimConfig#joinRetryInitial()}. */
  public SwimConfigBuilder joinRetryInitial(Duration value) {
    return set(SwimSetting.JOIN_RETRY_INITIAL, value);
  }

  /** See {@link SwimConfig#joinRetryMax()}. */
  public SwimConfigBuilder joinRetryMax(Duration value) {
    return set(SwimSetting.JOIN_RETRY_MAX, value);
  }

  /** See {@link SwimConfig#maxJoins()}. */
  public SwimConfigBuilder maxJoins(int value) {
    return set(SwimSetting.MAX_JOINS, value);
  }

  /** See {@link SwimConfig#leaveTimeout()}. */
  public SwimConfigBuilder leaveTimeout(Duration value) {
    return set(SwimSetting.LEAVE_TIMEOUT, value);
  }

  /** See {@link SwimConfig#departedRetention()}. */
  public SwimConfigBuilder departedRetention(Duration value) {
    return set(SwimSetting.DEPARTED_RETENTION, value);
  }

  /** See {@link SwimConfig#tombstoneRetention()}. */
  public SwimConfigBuilder tombstoneRetention(Duration value) {
    return set(SwimSetting.TOMBSTONE_RETENTION, value);
  }

  /** See {@link SwimConfig#trailLength()}. */
  public SwimConfigBuilder trailLength(int value) {
    return set(SwimSetting.TRAIL_LENGTH, value);
  }

  /** See {@link SwimConfig#maxMembers()}. */
  public SwimConfigBuilder maxMembers(int value) {
    return set(SwimSetting.MAX_MEMBERS, value);
  }

  /** See {@link SwimConfig#maxTombstones()}. */
  public SwimConfigBuilder maxTombstones(int value) {
    return set(SwimSetting.MAX_TOMBSTONES, value);
  }

  /** Switches these rules off; see {@link SwimConfig#rules()}. */
  public SwimConfigBuilder without(Rule... values) {
    rules.removeAll(List.of(values));
    return this;
  }

  /** Switches off all rules except these; see {@link SwimConfig#rules()}. */
  public SwimConfigBuilder only(Rule... values) {
    rules.clear();
    rules.addAll(List.of(values));
    return this;
  }

  /**
   * Returns the settings.
   *
   * @throws IllegalArgumentException if one of them is not valid, see {@link SwimConfig}
   */
  public SwimConfig build() {
    return new SwimConfig(
        SwimSetting.CLUSTER.valueIn(values),
        SwimSetting.PROBE_INTERVAL.valueIn(values),
        SwimSetting.PROBE_TIMEOUT.valueIn(values),
        SwimSetting.PROBE_TIMEOUT_FLOOR.valueIn(values),
        SwimSetting.RELAYS.valueIn(values),
        SwimSetting.STREAM_PING.valueIn(values),
        SwimSetting.WATCH_LINKS.valueIn(values),
        SwimSetting.SUSPICION_MULTIPLIER.valueIn(values),
        SwimSetting.SUSPICION_MAX_MULTIPLIER.valueIn(values),
        SwimSetting.CONFIRMATIONS.valueIn(values),
        SwimSetting.UNRESPONSIVE_FLOOR.valueIn(values),
        SwimSetting.MAX_LOCAL_HEALTH.valueIn(values),
        SwimSetting.DEAF_HOLD.valueIn(values),
        SwimSetting.DEATH_SHARE.valueIn(values),
        SwimSetting.PARTITION_HOLD.valueIn(values),
        SwimSetting.GOSSIP_INTERVAL.valueIn(values),
        SwimSetting.EAGER_INTERVAL.valueIn(values),
        SwimSetting.EAGER_ROUNDS.valueIn(values),
        SwimSetting.FANOUT.valueIn(values),
        SwimSetting.CROSS_ZONE_SHARE.valueIn(values),
        SwimSetting.RETRANSMIT_MULTIPLIER.valueIn(values),
        SwimSetting.MODE.valueIn(values),
        SwimSetting.MAX_PACKET_SIZE.valueIn(values),
        SwimSetting.DATAGRAM_OVERHEAD.valueIn(values),
        SwimSetting.FRAME_OVERHEAD.valueIn(values),
        SwimSetting.BANDWIDTH.valueIn(values),
        SwimSetting.SYNC_INTERVAL.valueIn(values),
        SwimSetting.RECONNECT_INTERVAL.valueIn(values),
        SwimSetting.JOIN_TIMEOUT.valueIn(values),
        SwimSetting.JOIN_RETRY_INITIAL.valueIn(values),
        SwimSetting.JOIN_RETRY_MAX.valueIn(values),
        SwimSetting.MAX_JOINS.valueIn(values),
        SwimSetting.LEAVE_TIMEOUT.valueIn(values),
        SwimSetting.DEPARTED_RETENTION.valueIn(values),
        SwimSetting.TOMBSTONE_RETENTION.valueIn(values),
        SwimSetting.TRAIL_LENGTH.valueIn(values),
        SwimSetting.MAX_MEMBERS.valueIn(values),
        SwimSetting.MAX_TOMBSTONES.valueIn(values),
        rules,
        values);
  }
}
