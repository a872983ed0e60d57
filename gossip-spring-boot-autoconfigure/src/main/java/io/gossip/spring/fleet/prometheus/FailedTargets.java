package io.gossip.spring.fleet.prometheus;

import io.gossip.membership.Identity;
import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.ServiceStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The instances that have failed lately. The view is not enough: it has no times, and forgets a
 * process as soon as its member restarts elsewhere. Not thread-safe.
 */
final class FailedTargets {

  /** Above this number, the oldest failure is dropped. */
  static final int MAX_TARGETS = 20_000;

  private record Failure(GossipInstance instance, Instant at) {}

  private final Duration keep;
  private final Map<MetricsUrl, Failure> failures = new LinkedHashMap<>();
  private @Nullable Membership lastView;

  FailedTargets(Duration keep) {
    this.keep = keep;
  }

  void onEvent(MembershipEvent event, Membership view, Instant now) {
    lastView = view;
    Member member = event.member();
    if (event instanceof MembershipEvent.Failed) {
      add(member, now);
      return;
    }
    if (event instanceof MembershipEvent.Restarted restarted) {
      add(restarted.previous(), now);
    }
    GossipInstance instance = failures.isEmpty() ? null : GossipInstance.of(member);
    if (instance == null) {
      return;
    }
    MetricsUrl url = MetricsUrl.of(instance.service());
    Failure known = failures.get(url);
    if (known != null
        && (member.status().isActive()
            || known.instance.member().identity().equals(member.identity()))) {
      failures.remove(url); // a living process has its place, or it is forgotten
    }
  }

  void onResync(Membership view, Instant now) {
    addUnannounced(view, now);
    lastView = view;
  }

  /**
   * Returns the instances that count as failed in this view.
   *
   * @param isIsolated whether this node may be cut off itself; then no failure expires
   */
  Map<MetricsUrl, GossipInstance> in(Membership view, Instant now, boolean isIsolated) {
    addUnannounced(view, now);
    Set<Identity> notDead =
        failures.isEmpty()
            ? Set.of()
            : Stream.concat(view.members().stream(), view.departed().stream())
                .filter(member -> member.status() != MemberStatus.DEAD)
                .map(Member::identity)
                .collect(Collectors.toSet());
    Map<MetricsUrl, GossipInstance> listed = new LinkedHashMap<>();
    failures
        .values()
        .removeIf(each ->
            notDead.contains(each.instance.member().identity())
                || (!isIsolated && !each.at.plus(keep).isAfter(now)));
    failures.forEach((url, failure) -> listed.put(url, failure.instance));
    return listed;
  }

  /** Adds the deaths whose events are still on their way, or were dropped. */
  private void addUnannounced(Membership view, Instant now) {
    Membership before = lastView;
    for (Member member : view.departed()) {
      if (member.status() == MemberStatus.DEAD
          && before != null
          && before.find(member.id()).isPresent()) {
        add(member, now);
      }
    }
  }

  private void add(Member member, Instant now) {
    GossipInstance instance = GossipInstance.of(member.with(MemberStatus.DEAD));
    if (instance == null || instance.service().status() == ServiceStatus.LEAVING) {
      return; // a process that is killed during its shutdown was meant to go
    }
    MetricsUrl url = MetricsUrl.of(instance.service());
    if (url != null) {
      failures.remove(url);
      failures.put(url, new Failure(instance, now));
    }
    if (failures.size() > MAX_TARGETS) {
      failures.remove(failures.keySet().iterator().next());
    }
  }
}
