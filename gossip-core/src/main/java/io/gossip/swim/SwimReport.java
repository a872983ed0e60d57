package io.gossip.swim;

import io.gossip.membership.Accusation;
import io.gossip.membership.Member;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A report on the state machine, for people to read. It is built on request, because it costs too
 * much to build it for each packet.
 *
 * @param phase the phase of this node
 * @param localHealth Local health score (Lifeguard); 0 is healthy
 * @param rumors number of rumors that wait to be sent
 * @param agreeing share of the recently heard members that had the same view, 0 to 1; 1 if no
 *     member was heard
 * @param watched number of members that this node watches over streams, so that it learns at once
 *     if their processes end
 * @param toWatch number of members that it should watch in this way
 * @param unreachableZones names of the zones and regions that are cut off
 * @param narrowPaths number of members that were found to get small datagrams but no large ones
 * @param seeds a report on each seed, in the order configured
 * @param members a report on each active and departed member, ordered by id
 * @param convergence how far views agree, and how this node's own changes spread
 * @param lastMinute what was counted in the last minute
 */
public record SwimReport(
    Phase phase,
    int localHealth,
    int rumors,
    double agreeing,
    int watched,
    int toWatch,
    List<String> unreachableZones,
    int narrowPaths,
    List<SeedReport> seeds,
    List<MemberReport> members,
    Convergence convergence,
    LastMinute lastMinute) {

  /** The phase of a node between its start and its end. */
  public enum Phase {
    /** Has no seeds, or has not tried them; hears no other member yet. */
    ALONE,
    /** Tries its seeds; none has accepted it yet. */
    JOINING,
    /** Is one of at least two members. */
    JOINED,
    /** Has heard other members before, but hears none now, or suspects most of them. */
    ISOLATED,
    /** Another running process has its id; this node is silent. */
    CONFLICT,
    /** Has told the others that it leaves. */
    LEAVING,
    /** All members that it could reach know that it has left. */
    LEFT
  }

  /**
   * A report on one seed.
   *
   * @param seed the seed as configured
   * @param resolved its addresses at the last look-up
   * @param reachable whether the last attempt was answered; {@code null} before the first one
   * @param lastContact time since its last answer; {@code null} if it never answered
   * @param problem reason why the last attempt failed, in words; {@code null} if it did not fail
   */
  public record SeedReport(
      Seed seed,
      List<InetSocketAddress> resolved,
      @Nullable Boolean reachable,
      @Nullable Duration lastContact,
      @Nullable String problem) {}

  /**
   * A report on one member.
   *
   * @param since time for which it has had this status in this node's view
   * @param lastHeard time since it was last heard directly; {@code null} if never
   * @param roundTrip smoothed round-trip time; {@code null} if not measured
   * @param accusations the members that accuse it, with their evidence
   * @param health the local health score that it last told this node, 0 is healthy; -1 if none
   */
  public record MemberReport(
      Member member,
      Duration since,
      @Nullable Duration lastHeard,
      @Nullable Duration roundTrip,
      List<Accusation> accusations,
      int health) {}

  /**
   * Shows how far the views agree, and how this node's own changes spread. The lags need no common
   * clock: they come from what members say they hold when they answer a ping.
   *
   * @param heard number of members heard directly within the last ten protocol periods
   * @param agreeing how many of these had the same view
   * @param update version of this node's state at its last change
   * @param sinceUpdate time since that change; {@code null} if there was none
   * @param sampled number of members that have shown since then whether they hold it
   * @param holding how many of these held it when they last showed it
   * @param lag50 time after a change from which on half of the samples show it. Samples lose weight
   *     with a half-life of ten minutes. The value is a power of two in milliseconds; 131,072
   *     stands for all above 65,536. {@code null} until there are 10 samples that are not later
   *     than four times the value
   * @param lag99 the same for 99 of 100 samples; {@code null} until there are also 100 samples
   * @param residue share of the samples that lack a change though it has been sent as often as it
   *     ever will be, so that a repair has to bring it; {@link Double#NaN} until there are samples
   * @param rounds average number of gossip rounds in which this node sent a change; {@link
   *     Double#NaN} before the first
   * @param hops average number of members that an update had passed through when it reached this
   *     node; {@link Double#NaN} before the first
   * @param mostHops the largest number of such members
   */
  public record Convergence(
      int heard,
      int agreeing,
      long update,
      @Nullable Duration sinceUpdate,
      int sampled,
      int holding,
      @Nullable Duration lag50,
      @Nullable Duration lag99,
      double residue,
      double rounds,
      double hops,
      int mostHops) {}

  /**
   * The counts of the last minute, or since the start if that is shorter.
   *
   * @param span time that they cover, up to 65 s
   * @param bytesSent bytes sent, over UDP and TCP
   * @param bytesReceived bytes received
   * @param packetsSent datagrams and frames sent
   * @param packetsReceived datagrams and frames received
   * @param suspicions suspicions begun by this node
   * @param falseSuspicions suspicions, begun by any member, that were refuted
   * @param deaths members declared dead by this node
   * @param falseDeaths members that were declared dead and came back with the same generation
   * @param refutations accusations against this node that it refuted
   */
  public record LastMinute(
      Duration span,
      long bytesSent,
      long bytesReceived,
      long packetsSent,
      long packetsReceived,
      long suspicions,
      long falseSuspicions,
      long deaths,
      long falseDeaths,
      long refutations) {}
}
