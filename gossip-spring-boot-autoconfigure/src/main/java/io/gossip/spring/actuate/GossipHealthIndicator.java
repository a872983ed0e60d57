package io.gossip.spring.actuate;

import io.gossip.GossipNode;
import io.gossip.NodeReport;
import io.gossip.membership.Membership;
import io.gossip.membership.Problem;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.actuate.explain.ApplicationProblems;
import io.gossip.spring.keys.OwnCertificate;
import io.gossip.swim.SwimReport;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

/**
 * Shows whether the node takes part in the cluster. UP if it has joined, or is alone without seeds;
 * OUT_OF_SERVICE if it leaves or has left; DOWN if it does not run, or another process has its id;
 * the {@link IsolatedStatus} if it does not find enough other members.
 */
public class GossipHealthIndicator extends AbstractHealthIndicator {

  private final GossipNode node;
  private final Reports reports;
  private final ApplicationProblems problems;
  private final GossipProperties.Health properties;
  private final IsolatedStatus isolatedStatus;
  private final @Nullable OwnCertificate certificate;
  private final List<AddOnHealth> addOns;

  /**
   * Checks this node.
   *
   * @param certificate certificate of this node; {@code null} if its connections have no TLS
   */
  public GossipHealthIndicator(
      GossipNode node,
      Reports reports,
      ApplicationProblems problems,
      GossipProperties.Health properties,
      IsolatedStatus isolatedStatus,
      @Nullable OwnCertificate certificate,
      List<AddOnHealth> addOns) {
    super("Gossip health check failed");
    this.node = node;
    this.reports = reports;
    this.problems = problems;
    this.properties = properties;
    this.isolatedStatus = isolatedStatus;
    this.certificate = certificate;
    this.addOns = addOns;
  }

  @Override
  protected void doHealthCheck(Health.Builder builder) {
    NodeReport report = reports.recent();
    if (report == null) {
      builder.down().withDetail("reason", whyNoReport());
      return;
    }
    Membership view = node.members();
    SwimReport swim = report.swim();
    HealthDetails.add(
        builder, report, view, node, certificate == null ? null : certificate.notAfter());
    addOns.forEach(each -> builder.withDetails(each.healthDetails()));
    boolean isIsolated = isIsolated(swim, view);
    Status status = isIsolated ? isolatedStatus.get() : status(swim);
    builder.status(status);
    List<Problem> present = problems.current();
    if (isIsolated || !Status.UP.equals(status)) {
      builder.withDetail("reason", reason(swim, view, present));
    }
    if (!present.isEmpty()) {
      builder.withDetail("problems", present.stream().map(Problem::toString).toList());
    }
    if (swim.localHealth() >= properties.degradedScore()) {
      builder.withDetail("degraded", true);
    }
  }

  private String whyNoReport() {
    if (node.isRunning()) {
      return "the node does not answer";
    }
    return node.problems().stream().map(Problem::toString).findFirst().orElse("not running");
  }

  private boolean isIsolated(SwimReport swim, Membership view) {
    return switch (swim.phase()) {
      case JOINING, ISOLATED -> true;
      case ALONE, JOINED -> view.members().size() < properties.minMembers();
      case CONFLICT, LEAVING, LEFT -> false;
    };
  }

  private static Status status(SwimReport swim) {
    return switch (swim.phase()) {
      case CONFLICT -> Status.DOWN;
      case LEAVING, LEFT -> Status.OUT_OF_SERVICE;
      default -> Status.UP;
    };
  }

  private String reason(SwimReport swim, Membership view, List<Problem> present) {
    Optional<String> cause =
        present.stream()
            .filter(problem -> problem.kind().compareTo(Problem.Kind.UDP_BLOCKED) <= 0)
            .map(Problem::description)
            .findFirst();
    return switch (swim.phase()) {
      case CONFLICT -> cause.orElse("Another process has the id of this node");
      case LEAVING, LEFT -> "This node has announced that it leaves the cluster";
      case JOINING ->
          cause.orElse(
              view.departed().isEmpty()
                  ? "No seed has accepted this node yet"
                  : "All other members have left; this node asks its seeds");
      case ISOLATED ->
          cause.orElse(
              view.members().size() == 1
                  ? "All other members have left or failed"
                  : "This node hears no other member, or only a few");
      case ALONE, JOINED ->
          "This node knows "
              + view.members().size()
              + " members, and gossip.health.min-members is "
              + properties.minMembers();
    };
  }
}
