package io.gossip.spring;

import io.gossip.swim.GossipMode;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.annotation.Lazy;
import org.springframework.util.unit.DataSize;

/**
 * Settings of the protocol in {@code gossip.swim.*}. A setting that is absent has the value of the
 * profile. {@link io.gossip.swim.SwimConfig} has the formulas and the sources of the defaults.
 *
 * @param probeInterval Length of a protocol period. The node probes one member in each period.
 * @param probeTimeout Longest wait for the answer to a ping before relays and TCP are tried.
 * @param probeTimeoutFloor Shortest wait for the answer to a ping, even if answers are usually
 *     faster.
 * @param indirectProbes Number of relays that ping a member that does not answer.
 * @param tcpFallbackProbe Whether a member that does not answer is also pinged over TCP.
 * @param watchLinks Number of watch links: open TCP connections to members, whose end shows at once
 *     that a process was killed. 0 for none.
 * @param suspicionMultiplier Length of the shortest suspicion in protocol periods, for up to 10
 *     members. It grows with the logarithm of their number.
 * @param suspicionMaxMultiplier Length of the longest suspicion, as a multiple of the shortest.
 * @param confirmations Number of confirmations that shorten a suspicion to the shortest length.
 * @param unresponsiveFloor Shortest suspicion of a member whose host still accepts TCP connections.
 * @param maxLocalHealth Highest local health score.
 * @param deafHold Longest time for which an isolated node declares no member dead. Shorter in
 *     clusters of fewer than 5 members.
 * @param deathShare Share of the members, but at least two, that one node can declare dead within
 *     five protocol periods without evidence of a crash.
 * @param partitionHold Longest time for which the silent members of an unreachable zone are not
 *     declared dead. 0 turns this off.
 * @param gossipInterval Time between two gossip rounds while there is news.
 * @param eagerInterval Average time between two broadcasts of urgent news in the whole cluster,
 *     after a burst. Further news waits for gossip rounds.
 * @param eagerRounds Number of broadcasts of urgent news that the whole cluster may make in one
 *     burst.
 * @param gossipFanout Number of members that receive news in one gossip round.
 * @param crossZoneShare Share of the members in a gossip round that are in other zones, if this
 *     node has a zone.
 * @param retransmitMultiplier How often a node sends a rumor, for each digit of the number of
 *     members.
 * @param gossipMode Direction in which news travels: push, pull or push-pull.
 * @param bandwidth Amount of data that a node sends per second on average, with bursts of a fifth
 *     of it. Probes are never delayed.
 * @param syncInterval Shortest time between two repairs that a node begins.
 * @param reconnectInterval Average time between two attempts of the whole cluster to reach the
 *     address of a departed member.
 * @param maxJoins Number of joining nodes that a seed serves at the same time. Others are sent to
 *     other members.
 * @param deadRetention How long departed members are shown and contacted again.
 * @param tombstoneTimeout How long a tombstone is kept.
 * @param maxMembers Largest number of members in a view.
 * @param maxTombstones Largest number of tombstones.
 * @param trailLength Number of entries in the evidence trail of a member. 0 for none.
 * @param pauseWarning Shortest pause of this process that is reported as a problem.
 */
@Lazy // the node reads each property by itself
@ConfigurationProperties("gossip.swim")
public record GossipSwimProperties(
    @Nullable Duration probeInterval,
    @Nullable Duration probeTimeout,
    @Nullable Duration probeTimeoutFloor,
    @Nullable Integer indirectProbes,
    @Nullable Boolean tcpFallbackProbe,
    @Nullable Integer watchLinks,
    @Nullable Double suspicionMultiplier,
    @Nullable Double suspicionMaxMultiplier,
    @Nullable Integer confirmations,
    @Nullable Duration unresponsiveFloor,
    @Nullable Integer maxLocalHealth,
    @Nullable Duration deafHold,
    @Nullable Double deathShare,
    @Nullable Duration partitionHold,
    @Nullable Duration gossipInterval,
    @Nullable Duration eagerInterval,
    @Nullable Integer eagerRounds,
    @Nullable Integer gossipFanout,
    @Nullable Double crossZoneShare,
    @Nullable Integer retransmitMultiplier,
    @Nullable GossipMode gossipMode,
    @Nullable DataSize bandwidth,
    @Nullable Duration syncInterval,
    @Nullable Duration reconnectInterval,
    @Nullable Integer maxJoins,
    @Nullable Duration deadRetention,
    @Nullable Duration tombstoneTimeout,
    @Nullable Integer maxMembers,
    @Nullable Integer maxTombstones,
    @Nullable Integer trailLength,
    @Nullable Duration pauseWarning) {}
