package io.gossip.spring.actuate.explain;

import io.gossip.membership.Accusation;
import io.gossip.membership.Identity;
import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.NodeId;
import io.gossip.membership.Problem;
import io.gossip.spring.lane.Lane;
import io.gossip.spring.loadbalancer.calls.CallTable;
import io.gossip.spring.loadbalancer.calls.QuarantinedInstance;
import io.gossip.spring.loadbalancer.calls.ServiceCalls;
import io.gossip.spring.loadbalancer.damping.FlapScore;
import io.gossip.spring.loadbalancer.damping.FlapScores;
import io.gossip.spring.service.Avoidance;
import io.gossip.spring.service.CallerChoice;
import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.LaneState;
import io.gossip.spring.service.RevocationText;
import io.gossip.spring.service.ServiceRecord;
import io.gossip.spring.service.ServiceStatus;
import io.gossip.spring.service.StatusCause;
import io.gossip.swim.SwimReport;
import io.gossip.swim.SwimReport.MemberReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Puts into words why an instance is not called: for the endpoint, the dashboard and the log. */
public final class CallReasons {
  /** The most members that are named in problems. The meters of the load balancer count all. */
  private static final int MAX_PROBLEMS = 10;

  private final GossipServices services;
  private final CallerChoice choice;
  private final @Nullable FlapScores scores;
  private final @Nullable CallTable calls;
  private volatile Set<Identity> heardSinceFailure = Set.of();

  /** Creates the reasons. Flap damping and the calls are {@code null} if they are not in use. */
  public CallReasons(
      GossipServices services,
      CallerChoice choice,
      @Nullable FlapScores scores,
      @Nullable CallTable calls) {
    this.services = services;
    this.choice = choice;
    this.scores = scores;
    this.calls = calls;
  }

  /** Returns the words that follow "not called because"; {@code null} if the member is called. */
  public @Nullable String because(MemberReport report, List<String> unreachableZones) {
    if (instance(report.member()) == null) {
      return report.member().status().isActive() ? "it announces no service" : departure(report);
    }
    NotCalled found = of(report, unreachableZones);
    return found == null ? null : found.because();
  }

  /** Returns the instances that are not called, without those whose member has left on purpose. */
  public List<NotCalled> all(SwimReport report) {
    return Stream.concat(ofMembers(report).stream(), ofOthers().stream()).toList();
  }

  /** Returns those of {@link #all} that are no members. */
  public List<NotCalled> ofOthers() {
    return choice.avoidedOthers().stream().map(this::of).toList();
  }

  /** Returns those of {@link #all} that are members. */
  public List<NotCalled> ofMembers(SwimReport report) {
    List<NotCalled> all = new ArrayList<>();
    for (MemberReport member : report.members()) {
      NotCalled found =
          member.member().status() == MemberStatus.LEFT
              ? null
              : of(member, report.unreachableZones());
      if (found != null) {
        all.add(found);
      }
    }

    return all;
  }

  /** Returns how many instances only other registries list, by service. */
  public Map<String, Integer> countOthers() {
    return choice.countOthers();
  }

  /** Returns whether a {@link NotCalled#member} still has an instance. */
  boolean exists(String member) {
    NodeId id = new NodeId(member);
    return services.peek().of(id) != null || choice.isListedElsewhere(id);
  }

  /** Returns the members that no call has reached since their quarantine. */
  Set<String> unanswered() {
    return quarantined().keySet().stream()
        .map(each -> each.id().value())
        .collect(Collectors.toSet());
  }

  /** Finds the members that gossip has heard since their calls fail. The others may be cut off. */
  void findHeardMembers(SwimReport report) {
    Map<Identity, QuarantinedInstance> quarantined = quarantined();
    heardSinceFailure =
        report.members().stream()
            .filter(each -> isHeardSinceFailure(each, quarantined.get(each.member().identity())))
            .map(each -> each.member().identity())
            .collect(Collectors.toSet());
  }

  /** Returns whether a reason may begin or end without a change of the view. */
  boolean dependOnTime() {
    return !quarantined().isEmpty()
        || !services.revocations().entries().isEmpty()
        || (scores != null && !scores.damped().isEmpty())
        || choice.hasUnlistedMembers()
        || !choice.avoidedOthers().isEmpty();
  }

  /** Returns the problems of called services, and the members whose calls fail or that flap. */
  List<Problem> problems() {
    List<Problem> problems = new ArrayList<>(choice.problems());
    quarantined()
        .forEach((identity, quarantine) -> {
          GossipInstance instance = services.peek().of(identity.id());
          if (instance != null
              && instance.isRoutable()
              && services.revocations().find(instance.member()).isEmpty()
              && !instance.isSuspect()
              && quarantine.failingFor() != null
              && heardSinceFailure.contains(identity)
              && instance.member().identity().equals(identity)) {
            problems.add(
                new Problem(
                    Problem.Kind.CALLS_FAIL,
                    identity.id(),
                    "Calls to "
                        + identity.id()
                        + " at "
                        + instance.service().uri()
                        + " fail, though its process is alive: "
                        + quarantine.error(),
                    "Look for the cause in its log, and if it gives no answer, in the network. It is called again by itself when it works"));
          }
        });
    for (NodeId id : scores == null ? Set.<NodeId>of() : scores.damped().until().keySet()) {
      if (services.peek().of(id) != null) {
        problems.add(
            new Problem(
                Problem.Kind.FLAPPING,
                id,
                id + " " + returns(id),
                "Keep it running; this then ends by itself"));
      }
    }
    return problems.stream()
        .sorted(Comparator.comparing(Problem::kind).thenComparing(Problem::member))
        .limit(MAX_PROBLEMS)
        .toList();
  }

  private static boolean isHeardSinceFailure(
      MemberReport report, @Nullable QuarantinedInstance quarantine) {
    Duration failingFor = quarantine == null ? null : quarantine.failingFor();
    Duration silence = report.lastHeard();
    return failingFor != null && silence != null && silence.compareTo(failingFor) < 0;
  }

  /** Returns the instance that a member offers or has offered; {@code null} for none. */
  public @Nullable GossipInstance instance(Member member) {
    GossipInstance known = services.peek().of(member.id());
    return known != null && known.member().equals(member) ? known : LaneState.instanceOf(member);
  }

  /**
   * Returns why the instance of a member is not called; {@code null} if it is, or there is none.
   */
  public @Nullable NotCalled of(MemberReport report, List<String> unreachableZones) {
    Member member = report.member();
    GossipInstance instance = instance(member);
    if (instance == null) {
      return null;
    }
    Avoidance reason = choice.whyAvoided(instance);
    if (reason == null && whyPassedOver(instance) == null) {
      return null;
    }
    reason = Objects.requireNonNullElse(reason, Avoidance.PASSED_OVER);
    if (reason == Avoidance.QUARANTINED && instance.isSuspect() && !choice.includesSuspects()) {
      reason = Avoidance.SUSPECTED; // which is why the call failed
    }
    ServiceRecord service = instance.service();
    String because =
        switch (reason) {
          case DEPARTED -> departure(report);
          case REVOKED ->
              services
                  .revocations()
                  .find(member)
                  .map(RevocationText::sentence)
                  .orElse("it was revoked");
          case NOT_UP -> status(service.status(), StatusCause.of(member));
          case NO_PORT -> "it announces no port: it needs a web server, or gossip.instance.port";
          case NO_WEIGHT -> "its weight is 0 (gossip.instance.weight)";
          case IN_LANE ->
              "it gets only requests with the header "
                  + Lane.HEADER
                  + ": "
                  + StatusCause.plain(String.valueOf(instance.lane()));
          case SELF -> "it is this application itself (gossip.discovery.include-self)";
          case UNLISTED ->
              "it is not among the instances that another registry, a static list or another"
                  + " discovery client selects for this application";
          case QUARANTINED, CLOSED -> failedCall(member.identity());
          case SUSPECTED -> suspicion(report, unreachableZones);
          case FLAPPING -> flapping(member.id());
          case PASSED_OVER ->
              Objects.requireNonNullElse(whyPassedOver(instance), "the others are less busy")
                  + "; least-busy gives it only trial calls";
        };
    return new NotCalled(
        service.serviceId(),
        member.id().value(),
        service.port() > 0 ? service.uri().toString() : null,
        reason,
        because);
  }

  private NotCalled of(CallerChoice.OtherInstance other) {
    String because =
        switch (other.reason()) {
          case REVOKED -> "it is revoked, though another registry still lists it";
          case NOT_UP -> "another registry lists it as out of service (instance_status)";
          case DEPARTED -> "its member has left or failed, though another registry still lists it";
          case QUARANTINED -> failedCall(other.identity());
          case FLAPPING -> flapping(other.identity().id());
          default -> "it accepts no connections, though it is still registered";
        };
    return new NotCalled(
        other.service(),
        other.identity().id().value(),
        other.uri().toString(),
        other.reason(),
        because);
  }

  /**
   * Returns the last error of an instance that fails and is still called; otherwise {@code null}.
   */
  public @Nullable String errorOfFailing(GossipInstance instance) {
    ServiceCalls called = calls == null ? null : calls.find(instance.service().serviceId());
    return called == null ? null : called.errorOfFailing(instance.member().identity());
  }

  private @Nullable String whyPassedOver(GossipInstance instance) {
    ServiceCalls called = calls == null ? null : calls.find(instance.service().serviceId());
    return called == null ? null : called.whyPassedOver(instance.member().identity());
  }

  private static String departure(MemberReport report) {
    return report.member().status() == MemberStatus.LEFT
        ? "it has left the cluster"
        : "it was declared dead" + evidence(report);
  }

  static String status(ServiceStatus status, @Nullable String cause) {
    return "its status is " + status + (cause == null ? "" : ": " + cause);
  }

  private static String suspicion(MemberReport report, List<String> unreachableZones) {
    String zone = report.member().zone();
    boolean isCutOff =
        unreachableZones.stream().anyMatch(cut -> zone.equals(cut) || zone.startsWith(cut + "/"));
    return isCutOff
        ? "its zone " + StatusCause.plain(zone) + " is unreachable"
        : "it is suspected" + evidence(report);
  }

  /** Returns the strongest evidence against a member. */
  private static String evidence(MemberReport report) {
    return report.accusations().stream()
        .max(Comparator.comparing(Accusation::evidence))
        .map(found -> ": " + found.evidence().sentence() + ", as found by " + found.accuser())
        .orElse("");
  }

  private String failedCall(Identity identity) {
    QuarantinedInstance quarantine = quarantined().get(identity);
    if (quarantine == null) {
      return "a call to it failed";
    }
    Duration rest = quarantine.rest();
    return "a call to it failed: "
        + quarantine.error()
        + (Duration.ZERO.equals(rest) ? "; avoided until a trial call succeeds" : avoidedFor(rest));
  }

  /** Returns the instances in quarantine. */
  public Map<Identity, QuarantinedInstance> quarantined() {
    return calls == null ? Map.of() : calls.quarantined();
  }

  private String flapping(NodeId id) {
    FlapScore score = scores == null ? null : scores.of(id);
    return "it " + returns(id) + avoidedFor(score == null ? null : score.dampedFor());
  }

  private String returns(NodeId id) {
    List<String> returns = scores == null ? List.of() : scores.returns(id);
    return "fails again and again"
        + (returns.isEmpty() ? "" : ": it returned from " + String.join(", ", returns));
  }

  private static String avoidedFor(@Nullable Duration rest) {
    return rest == null ? "" : "; avoided for " + rest.plusMillis(999).toSeconds() + " s";
  }
}
