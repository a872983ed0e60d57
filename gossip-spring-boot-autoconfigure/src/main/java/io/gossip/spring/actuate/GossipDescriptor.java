package io.gossip.spring.actuate;

import io.gossip.spring.actuate.explain.ApplicationProblems;
import io.gossip.spring.actuate.explain.NotCalled;
import io.gossip.spring.loadbalancer.calls.CalledInstance;
import io.gossip.spring.service.Avoidance;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The node and its cluster, as the endpoint {@code gossip} returns them.
 *
 * @param cluster name of the cluster
 * @param self id of this node
 * @param state phase of this node, such as JOINED
 * @param time the time of this answer, by the clock of this node
 * @param problems what is wrong in this application, the most serious first
 * @param protocolVersion newest protocol version that it supports
 * @param viewVersion version of its view
 * @param agreeing share of the recently heard members that have the same view, 0 to 1
 * @param local this node
 * @param security what protects this node, and what it refused
 * @param seeds the seeds, as configured
 * @param counts members by status
 * @param zones members by zone and status, ordered by zone, at most {@value #MAX_GROUPS}
 * @param unreachableZones zones and regions that are cut off from this node, at most {@value
 *     #MAX_GROUPS}
 * @param members the requested members, ordered by id, up to the requested limit
 * @param services number of instances that can be called, by service, at most {@value #MAX_GROUPS}
 * @param serviceSummaries the requested services, those in the worst condition first, at most
 *     {@value #MAX_GROUPS}
 * @param troubledServices the first of all services that are failing, unavailable or degraded,
 *     whatever was requested
 * @param notCalled instances that this application does not call, by service, at most {@value
 *     #MAX_GROUPS}
 * @param omitted how many more members, zones and services there are
 * @param convergence how many members have the same view, and how changes of this node spread
 * @param lastMinute what was counted within the last minute
 * @param messages what this application has done with messages
 * @param calls instances that this application has called lately, at most {@value #MAX_GROUPS}
 * @param outside instances that are no members and have registered at one, at most {@value
 *     #MAX_GROUPS}; first those that cannot be called
 */
public record GossipDescriptor(
    String cluster,
    String self,
    String state,
    Instant time,
    List<Problem> problems,
    int protocolVersion,
    long viewVersion,
    double agreeing,
    Local local,
    Security security,
    List<Seed> seeds,
    Counts counts,
    List<Zone> zones,
    List<String> unreachableZones,
    List<Member> members,
    Map<String, Integer> services,
    List<ServiceSummary> serviceSummaries,
    List<ServiceSummary> troubledServices,
    Map<String, List<NotCalled>> notCalled,
    Omitted omitted,
    Convergence convergence,
    LastMinute lastMinute,
    MessageCounts messages,
    List<CalledInstance> calls,
    List<InstanceDescriptor> outside)
    implements OperationResponseBody {

  /**
   * Greatest number of zones and of services that are listed. There is a limit because their names
   * come from the network.
   */
  static final int MAX_GROUPS = 200;

  /**
   * Something that is wrong.
   *
   * @param kind the kind of problem, such as NETWORK_CUT
   * @param member id of the member concerned
   * @param since when it was first reported
   * @param description what was observed
   * @param remedy what to do
   */
  public record Problem(
      String kind, String member, Instant since, String description, String remedy) {

    /** Describes the present problems of an application. */
    public static List<Problem> allOf(ApplicationProblems problems) {
      return problems.current().stream()
          .map(each ->
              new Problem(
                  each.kind().name(),
                  each.member().value(),
                  problems.startOf(each),
                  each.description(),
                  each.remedy()))
          .toList();
    }
  }

  /**
   * How many members have the same view, and how changes of this node's state spread.
   *
   * @param heard members that this node heard directly within the last ten protocol periods
   * @param agreeing how many of these had the same view
   * @param updateVersion version of this node's state at its last change
   * @param updatedAt time of that change; {@code null} if there was none
   * @param sampled members that have shown since then whether they have that change
   * @param holding how many of these have it
   * @param lag50Millis time after which half of the samples have a change, at most; {@code null}
   *     before 10 samples
   * @param lag99Millis time after which 99 of 100 have it, at most; {@code null} before 100 samples
   * @param residue share of the samples that lack a change that gossip no longer sends
   * @param rounds gossip rounds in which a change was sent, on average
   * @param hops members that passed an update on before it reached this node, on average
   * @param mostHops the greatest number of such members
   */
  public record Convergence(
      int heard,
      int agreeing,
      long updateVersion,
      @Nullable Instant updatedAt,
      int sampled,
      int holding,
      @Nullable Double lag50Millis,
      @Nullable Double lag99Millis,
      @Nullable Double residue,
      @Nullable Double rounds,
      @Nullable Double hops,
      int mostHops) {}

  /**
   * What was counted within the last minute.
   *
   * @param seconds length of this time, up to 65 s
   * @param bytesSentPerSecond bytes sent, over UDP and TCP
   * @param bytesReceivedPerSecond bytes received
   * @param packetsSentPerSecond datagrams and frames sent
   * @param packetsReceivedPerSecond datagrams and frames received
   * @param suspicions suspicions raised by this node
   * @param falseSuspicions suspicions of any member that were refuted
   * @param deaths members declared dead by this node
   * @param falseDeaths members that were declared dead, and came back as the same process
   * @param refutations accusations against this node that it refuted
   */
  public record LastMinute(
      double seconds,
      double bytesSentPerSecond,
      double bytesReceivedPerSecond,
      double packetsSentPerSecond,
      double packetsReceivedPerSecond,
      long suspicions,
      long falseSuspicions,
      long deaths,
      long falseDeaths,
      long refutations) {}

  /**
   * One entry of a member's evidence trail.
   *
   * @param at time of the entry
   * @param step what happened
   * @param by id of the member that reported it
   * @param evidence what the accuser found; {@code null} if the entry is not an accusation
   * @param accuserHealth local health score of the member that reported it; {@code null} if not
   *     known
   * @param memberHealth local health score of the member; {@code null} if not known
   * @param rttMillis smoothed round-trip time at that time; {@code null} if never measured
   * @param timerMillis planned length of the suspicion; for a probe or a final probe that failed,
   *     how long it took; {@code null} for other entries
   * @param detail further details in words
   */
  public record Trail(
      Instant at,
      String step,
      String by,
      @Nullable String evidence,
      @Nullable Integer accuserHealth,
      @Nullable Integer memberHealth,
      @Nullable Double rttMillis,
      @Nullable Double timerMillis,
      String detail) {}

  /**
   * This node.
   *
   * @param address address that it announces to others
   * @param bound address that it listens on
   * @param addressSource how the announced address was chosen
   * @param incarnation number that it raises to refute what others say about it
   * @param localHealthScore local health score (Lifeguard); 0 is healthy
   * @param watchLinks members that it watches over watch links, of how many it should watch
   * @param status status of its service; {@code null} if it offers none
   * @param statusOverride status that an operator has set; {@code null} if none
   * @param transport transport that carries the packets
   * @param encrypted whether it encrypts its packets
   */
  public record Local(
      String address,
      String bound,
      String addressSource,
      long incarnation,
      int localHealthScore,
      String watchLinks,
      @Nullable String status,
      @Nullable String statusOverride,
      String transport,
      boolean encrypted) {}

  /**
   * What protects the node, and what it refused.
   *
   * @param keys ids of the keys that it holds, the primary key first
   * @param verifyIncoming whether it refuses packets that are not encrypted
   * @param verifyOutgoing whether it encrypts its own packets
   * @param tls whether its TCP connections use TLS
   * @param certificateNotAfter end of the validity of its certificate; {@code null} if it has none
   * @param signing the first 8 digits of the key that it signs with; {@code null} if it does not
   *     sign
   * @param refused number of refused packets and connections by reason, without reasons that have
   *     none
   * @param offenders sources that were refused lately, the latest first, at most 32
   */
  public record Security(
      List<String> keys,
      boolean verifyIncoming,
      boolean verifyOutgoing,
      boolean tls,
      @Nullable String signing,
      @Nullable Instant certificateNotAfter,
      Map<String, Long> refused,
      List<Offender> offenders) {}

  /**
   * A source that was refused.
   *
   * @param source its address
   * @param reason why it was refused
   * @param detail further details; {@code null} if there are none
   * @param count how often it was refused
   * @param last when it was last refused
   */
  public record Offender(
      String source, String reason, @Nullable String detail, long count, Instant last) {}

  /**
   * A seed.
   *
   * @param configured the seed, as configured
   * @param resolved its addresses at the last look-up
   * @param lastContact when it last answered; {@code null} if never
   * @param reachable whether it answered the last attempt; {@code null} before the first
   * @param problem why the last attempt failed; {@code null} if it did not
   */
  public record Seed(
      String configured,
      List<String> resolved,
      @Nullable Instant lastContact,
      @Nullable Boolean reachable,
      @Nullable String problem) {}

  /**
   * Numbers of members by status.
   *
   * @param alive members that are alive
   * @param suspect members under suspicion
   * @param left members that left on purpose
   * @param failed members that were declared dead
   */
  public record Counts(int alive, int suspect, int left, int failed) {}

  /**
   * The members of a zone by status.
   *
   * @param zone name of the zone; {@code null} for members without a zone
   * @param counts its members
   */
  public record Zone(@Nullable String zone, Counts counts) {}

  /**
   * Numbers of entries that are not listed because there are too many.
   *
   * @param members requested members
   * @param zones zones
   * @param services services
   * @param serviceSummaries requested services
   * @param troubledServices services that are failing, unavailable or degraded
   * @param notCalled instances that are not called
   * @param calls instances that were called
   * @param outside instances that have registered from outside
   */
  public record Omitted(
      int members,
      int zones,
      int services,
      int serviceSummaries,
      int troubledServices,
      int notCalled,
      int calls,
      int outside) {}

  /**
   * A member.
   *
   * @param nodeId its id
   * @param address address that it listens on
   * @param zone zone that it runs in; {@code null} for none
   * @param state its status in the view
   * @param status status of its service; {@code null} if it offers none
   * @param notCalledReason the kind of reason, if it has an instance that is not called
   * @param notCalledBecause why this application does not call it; {@code null} if it does
   * @param callsFailWith its last error, if the calls of this application fail and still go to it
   * @param generation start time of its process
   * @param incarnation number that it raises to refute what others say about it
   * @param since when this node gave it its present state
   * @param lastSeen when this node last heard it directly
   * @param rttMillis smoothed round-trip time
   * @param keys ids of the keys that it says it holds, the primary key first
   * @param suspectedBy which members suspect it, and why
   * @param accusers ids of the members that suspect it
   * @param localHealthScore local health score that it last told this node; {@code null} if none
   * @param trail its evidence trail, the latest entry last; {@code null} in a list of members
   * @param flapScore how often it failed and returned lately, as a score; {@code null} if it did
   *     not
   * @param dampedUntil until when it is called last if it does not fail again; {@code null} if it
   *     is not damped
   * @param quarantinedUntil until when this application does not call it because calls to it have
   *     failed; {@code null} if it is not in quarantine
   * @param service the service that it offers; {@code null} for none
   */
  public record Member(
      String nodeId,
      String address,
      @Nullable String zone,
      String state,
      @Nullable String status,
      @Nullable Avoidance notCalledReason,
      @Nullable String notCalledBecause,
      @Nullable String callsFailWith,
      Instant generation,
      long incarnation,
      @Nullable Instant since,
      @Nullable Instant lastSeen,
      @Nullable Double rttMillis,
      List<String> keys,
      List<String> suspectedBy,
      List<String> accusers,
      @Nullable Integer localHealthScore,
      @Nullable List<Trail> trail,
      @Nullable Long flapScore,
      @Nullable Instant dampedUntil,
      @Nullable Instant quarantinedUntil,
      @Nullable Service service)
      implements OperationResponseBody {}

  /**
   * The service that a member offers.
   *
   * @param id name of the service
   * @param instanceId name of the instance
   * @param uri where to call it; {@code null} without a port
   * @param zone zone of the member; {@code null} for none
   * @param weight its share of the calls
   * @param version version of the application
   * @param lane the lane whose requests alone it gets
   * @param ports further ports
   * @param metadata further metadata
   */
  public record Service(
      String id,
      String instanceId,
      @Nullable String uri,
      @Nullable String zone,
      int weight,
      @Nullable String version,
      @Nullable String lane,
      Map<String, Integer> ports,
      Map<String, String> metadata) {}
}
