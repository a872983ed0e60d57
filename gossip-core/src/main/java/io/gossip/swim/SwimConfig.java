package io.gossip.swim;

import io.gossip.membership.OneLine;
import io.gossip.wire.Limits;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/**
 * The settings of the state machine, with their defaults and the sources of these. Immutable.
 *
 * <p>The defaults are those of memberlist's LAN profile, unless another source is named; "ours"
 * marks a value that this project has chosen. {@link #local()} and {@link #wan()} differ where
 * their Javadoc says so.
 *
 * <p>In Spring applications, {@code probeInterval} is the property {@code
 * gossip.swim.probe-interval}, and so on. A property with another name is given with its setting.
 * {@code datagramOverhead}, {@code frameOverhead} and {@code rules} have no property.
 *
 * @param cluster name of the cluster; packets of other clusters are dropped; 1 to 128 bytes; {@code
 *     default}; property {@code gossip.cluster-name}
 * @param probeInterval the protocol period: one member is probed in each; 1 s (SWIM §3.1)
 * @param probeTimeout longest wait for a direct answer before relays and TCP are tried; 500 ms
 * @param probeTimeoutFloor shortest such wait, where the estimate SRTT + 4·RTTVAR (RFC 6298) is
 *     lower; 50 ms (ours)
 * @param relays number of members that are asked to ping a silent one; 3 (SWIM's k); property
 *     {@code gossip.swim.indirect-probes}
 * @param streamPing whether a silent member is also pinged over TCP; true; property {@code
 *     gossip.swim.tcp-fallback-probe}
 * @param watchLinks number of members to which this node keeps an open TCP connection, so that it
 *     learns at once when their processes end; they are the next ones in the ring of handles; 0 for
 *     none; 3 (ours)
 * @param suspicionMultiplier α: the shortest suspicion is α · max(1, log10 n) · probeInterval; 2
 *     (ours; memberlist has 4)
 * @param suspicionMaxMultiplier β: the longest suspicion is β times the shortest; 6 (Lifeguard)
 * @param confirmations number of confirmations that shorten a suspicion to the minimum; 2
 *     (memberlist's SuspicionMult − 2)
 * @param unresponsiveFloor shortest suspicion of a member whose host accepts connections; 10 s
 *     (ours)
 * @param maxLocalHealth highest local health score; 7 (memberlist's AwarenessMaxMultiplier − 1)
 * @param deafHold longest time for which a node that hears no other member declares no member dead,
 *     in a cluster of 5 and more; 30 s (ours)
 * @param deathShare share of the cluster that one node may declare dead by itself within five probe
 *     intervals without evidence of a crash, at least 2 members; 0.2 (ours)
 * @param partitionHold longest time for which members of a zone or region that is cut off as a
 *     whole stay suspects and are not declared dead; 0 for not at all; 5 min (ours)
 * @param gossipInterval time between gossip rounds while there is news; 200 ms
 * @param eagerInterval average time between two broadcasts of urgent news in the whole cluster,
 *     after a burst; also the time between gossip rounds while much news waits; 20 ms (ours)
 * @param eagerRounds number of broadcasts of urgent news that the whole cluster may make in a
 *     burst, and of fast gossip rounds in a row; 50 (ours)
 * @param fanout number of members that are told news in one round; 3; property {@code
 *     gossip.swim.gossip-fanout}
 * @param crossZoneShare share of these members that are in other zones than this node, if it has a
 *     zone and there are others; 0.25 (ours)
 * @param retransmitMultiplier λ: an update is sent λ · ⌈log10(n + 1)⌉ times; 4
 * @param mode whether news is pushed, pulled or both; push-pull; property {@code
 *     gossip.swim.gossip-mode}
 * @param maxPacketSize largest size of a datagram in bytes, {@code datagramOverhead} included;
 *     1,400; property {@code gossip.transport.max-packet-size}
 * @param datagramOverhead bytes that the sending code adds to each datagram, for example for
 *     encryption; 0
 * @param frameOverhead bytes that the sending code adds to each frame, for its length and for
 *     encryption; 4
 * @param bandwidth bytes per second that a node may send on average, overheads included, with
 *     bursts of a fifth of it; probes, acks and frames are never delayed, but all other packets
 *     wait until the bytes of these are made up for; 40,000 (ours)
 * @param syncInterval shortest time between two repairs that a node begins, and between the last
 *     change of its view and a repair; 500 ms (ours)
 * @param reconnectInterval mean time between two attempts of the whole cluster to reach the address
 *     of a departed member, where it or a new process may run; 4 s (Serf has 30 s)
 * @param joinTimeout longest wait for a seed, and for each further page of its members; 5 s;
 *     property {@code gossip.join.timeout}
 * @param joinRetryInitial first pause after a round of attempts that reached no member; 500 ms;
 *     property {@code gossip.join.retry-initial}
 * @param joinRetryMax longest such pause; pauses double, and each one varies at random; 30 s;
 *     property {@code gossip.join.retry-max}
 * @param maxJoins number of joining nodes that a seed serves at a time; it sends more to other
 *     members; 64 (ours)
 * @param leaveTimeout longest time for which a leaving node waits until the others know; 3 s;
 *     property {@code gossip.shutdown.leave-timeout}
 * @param departedRetention time for which departed members are shown and contacted again; 1 h;
 *     property {@code gossip.swim.dead-retention}
 * @param tombstoneRetention time for which the end of a member is remembered, so that old news does
 *     not bring it back; 24 h; property {@code gossip.swim.tombstone-timeout}
 * @param trailLength number of entries in the evidence trail of an accused member, for people to
 *     read; 0 for none; 8
 * @param maxMembers largest number of members in a view; 20,000
 * @param maxTombstones largest number of tombstones; 20,000
 * @param pauseWarning shortest pause of this process that is reported as a problem; 2 s
 * @param rules rules beyond plain SWIM that the failure detector follows; all; meant for
 *     experiments
 */
public record SwimConfig(
    String cluster,
    Duration probeInterval,
    Duration probeTimeout,
    Duration probeTimeoutFloor,
    int relays,
    boolean streamPing,
    int watchLinks,
    double suspicionMultiplier,
    double suspicionMaxMultiplier,
    int confirmations,
    Duration unresponsiveFloor,
    int maxLocalHealth,
    Duration deafHold,
    double deathShare,
    Duration partitionHold,
    Duration gossipInterval,
    Duration eagerInterval,
    int eagerRounds,
    int fanout,
    double crossZoneShare,
    int retransmitMultiplier,
    GossipMode mode,
    int maxPacketSize,
    int datagramOverhead,
    int frameOverhead,
    int bandwidth,
    Duration syncInterval,
    Duration reconnectInterval,
    Duration joinTimeout,
    Duration joinRetryInitial,
    Duration joinRetryMax,
    int maxJoins,
    Duration leaveTimeout,
    Duration departedRetention,
    Duration tombstoneRetention,
    int trailLength,
    int maxMembers,
    int maxTombstones,
    Duration pauseWarning,
    Set<Rule> rules) {

  /**
   * Checks every setting, and that they fit together.
   *
   * @throws IllegalArgumentException if a setting is not valid; the message names the first one,
   *     its value and the rule
   */
  public SwimConfig {
    int clusterBytes = cluster.getBytes(StandardCharsets.UTF_8).length;
    check(
        clusterBytes >= 1 && clusterBytes <= Limits.CLUSTER_BYTES,
        "cluster",
        cluster,
        "have 1 to " + Limits.CLUSTER_BYTES + " bytes");
    positive("probeTimeoutFloor", probeTimeoutFloor);
    check(
        probeTimeout.compareTo(probeTimeoutFloor) >= 0,
        "probeTimeout",
        probeTimeout,
        "be at least probeTimeoutFloor (" + probeTimeoutFloor + ")");
    check(
        probeInterval.compareTo(probeTimeout) > 0,
        "probeInterval",
        probeInterval,
        "exceed probeTimeout (" + probeTimeout + ")");
    between("relays", relays, 0, 16);
    between("watchLinks", watchLinks, 0, 8);
    check(suspicionMultiplier >= 1, "suspicionMultiplier", suspicionMultiplier, "be at least 1");
    check(
        suspicionMaxMultiplier >= 1,
        "suspicionMaxMultiplier",
        suspicionMaxMultiplier,
        "be at least 1");
    between("confirmations", confirmations, 0, Limits.CHARGES - 1);
    notNegative("unresponsiveFloor", unresponsiveFloor);
    between("maxLocalHealth", maxLocalHealth, 0, 100);
    notNegative("deafHold", deafHold);
    check(deathShare > 0 && deathShare <= 1, "deathShare", deathShare, "be above 0 and at most 1");
    notNegative("partitionHold", partitionHold);
    positive("eagerInterval", eagerInterval);
    check(
        gossipInterval.compareTo(eagerInterval) >= 0,
        "gossipInterval",
        gossipInterval,
        "be at least eagerInterval (" + eagerInterval + ")");
    between("eagerRounds", eagerRounds, 0, 10_000);
    between("fanout", fanout, 1, 32);
    check(
        crossZoneShare > 0 && crossZoneShare <= 1,
        "crossZoneShare",
        crossZoneShare,
        "be above 0 and at most 1");
    between("retransmitMultiplier", retransmitMultiplier, 1, 32);
    between("datagramOverhead", datagramOverhead, 0, 256);
    between("frameOverhead", frameOverhead, 0, 256);
    between("maxPacketSize", maxPacketSize, Limits.MIN_DATAGRAM_BYTES + datagramOverhead, 65_000);
    between("bandwidth", bandwidth, 4 * Limits.MIN_DATAGRAM_BYTES, Integer.MAX_VALUE);
    positive("syncInterval", syncInterval);
    positive("reconnectInterval", reconnectInterval);
    positive("joinTimeout", joinTimeout);
    positive("joinRetryInitial", joinRetryInitial);
    check(
        joinRetryMax.compareTo(joinRetryInitial) >= 0,
        "joinRetryMax",
        joinRetryMax,
        "be at least joinRetryInitial (" + joinRetryInitial + ")");
    between("maxJoins", maxJoins, 1, 1_000);
    notNegative("leaveTimeout", leaveTimeout);
    positive("departedRetention", departedRetention);
    check(
        tombstoneRetention.compareTo(departedRetention) >= 0,
        "tombstoneRetention",
        tombstoneRetention,
        "be at least departedRetention (" + departedRetention + ")");
    between("trailLength", trailLength, 0, 1_000);
    between("maxMembers", maxMembers, 2, 1_000_000);
    between("maxTombstones", maxTombstones, 16, 1_000_000);
    notNegative("pauseWarning", pauseWarning);
    EnumSet<Rule> copy = EnumSet.noneOf(Rule.class);
    copy.addAll(rules);
    rules = Collections.unmodifiableSet(copy);
  }

  /** Returns the settings for members in one data-centre network. */
  public static SwimConfig lan() {
    return new SwimConfigBuilder().build();
  }

  /**
   * Returns the settings for members on one machine: probeTimeout 200 ms, gossipInterval 100 ms
   * (memberlist's local profile).
   */
  public static SwimConfig local() {
    return lan().toBuilder()
        .probeTimeout(Duration.ofMillis(200))
        .gossipInterval(Duration.ofMillis(100))
        .build();
  }

  /**
   * Returns the settings for members that talk over the internet: probeInterval 5 s, probeTimeout 3
   * s, suspicionMultiplier 3, gossipInterval 500 ms, fanout 4 (memberlist's WAN profile; its
   * suspicion multiplier is 6).
   */
  public static SwimConfig wan() {
    return lan().toBuilder()
        .probeInterval(Duration.ofSeconds(5))
        .probeTimeout(Duration.ofSeconds(3))
        .suspicionMultiplier(3)
        .gossipInterval(Duration.ofMillis(500))
        .fanout(4)
        .build();
  }

  /** Returns the largest size of a packet in bytes, without the overhead. */
  public int packetBytes() {
    return maxPacketSize - datagramOverhead;
  }

  /** Returns whether the failure detector follows this rule. */
  public boolean has(Rule rule) {
    return rules.contains(rule);
  }

  /** Returns a builder that starts with these settings. */
  public SwimConfigBuilder toBuilder() {
    return new SwimConfigBuilder(this);
  }

  private static void check(boolean isValid, String name, Object value, String rule) {
    if (!isValid) {
      throw new InvalidSettingException(name, OneLine.of(value), "must " + rule);
    }
  }

  private static void between(String name, int value, int min, int max) {
    check(value >= min && value <= max, name, value, "be " + min + " to " + max);
  }

  private static void positive(String name, Duration value) {
    check(!value.isNegative() && !value.isZero(), name, value, "be longer than 0");
  }

  private static void notNegative(String name, Duration value) {
    check(!value.isNegative(), name, value, "not be negative");
  }
}
