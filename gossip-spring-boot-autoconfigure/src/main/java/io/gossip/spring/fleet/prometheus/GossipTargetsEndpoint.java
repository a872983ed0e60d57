package io.gossip.spring.fleet.prometheus;

import io.gossip.MembershipListener;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.revocation.RevocationList;
import io.gossip.spring.actuate.AddOnHealth;
import io.gossip.spring.actuate.PlainText;
import io.gossip.spring.actuate.ShownValues;
import io.gossip.spring.service.FirstView;
import io.gossip.spring.service.FirstWait;
import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.OutsideInstance;
import io.gossip.spring.service.Reconnection;
import io.gossip.swim.SwimReport.Phase;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.util.StringUtils;

/**
 * The instances in the format of Prometheus's {@code http_sd_configs}: {@code
 * /actuator/gossiptargets}.
 */
@WebEndpoint(id = "gossiptargets", defaultAccess = Access.READ_ONLY)
public final class GossipTargetsEndpoint implements MembershipListener, AddOnHealth {

  /** The marker lets Actuator's own mapper write the list, whatever the application's does. */
  @SuppressWarnings("serial")
  private static final class Groups extends ArrayList<Map<String, Object>>
      implements OperationResponseBody {}

  private final Supplier<Membership> view;
  private final Supplier<Phase> phase;
  private final GossipServices services;
  private final InstantSource clock;
  private final FirstView firstView;
  private final Reconnection reconnection;
  private final FailedTargets failed;
  private final BooleanSupplier awaitsOutside;
  private final Function<SecurityContext, ShownValues> shownTo;

  /**
   * Labels take most of the time of an answer. An entry lasts as long as its instance is in use.
   */
  private final Map<ShownValues, Map<GossipInstance, Map<String, Object>>> knownGroups =
      new HashMap<>();

  /** Lists the instances that a node with this view and phase knows. */
  public GossipTargetsEndpoint(
      Supplier<Membership> view,
      Supplier<Phase> phase,
      BiConsumer<String, String> announce,
      GossipServices services,
      BooleanSupplier awaitsOutside,
      Duration keepFailed,
      FirstWait wait,
      Function<SecurityContext, ShownValues> shownTo) {
    this.shownTo = shownTo;
    this.view = view;
    this.phase = phase;
    this.services = services;
    this.awaitsOutside = awaitsOutside;
    this.clock = wait.clock();
    this.reconnection = new Reconnection(clock);
    this.firstView = new FirstView(wait, announce);
    this.failed = new FailedTargets(keepFailed);
  }

  @Override
  public synchronized void onEvent(MembershipEvent event, Membership after) {
    firstView.onEvent(event, after);
    reconnection.follow(phase.get());
    failed.onEvent(event, after, clock.instant());
  }

  @Override
  public synchronized void onResync(Membership after, int dropped) {
    firstView.onResync(after, dropped);
    reconnection.follow(phase.get());
    failed.onResync(after, clock.instant());
  }

  /**
   * Returns one group for each instance, or 503 while instances may be missing.
   *
   * @param service only these services, in upper or lower case
   */
  @ReadOperation(produces = "application/json") // Prometheus refuses Actuator's own media type
  public WebEndpointResponse<?> targets(String @Nullable [] service, SecurityContext security) {
    String why = firstView.whyIncomplete(view.get(), phase.get());
    if (why != null) {
      return PlainText.unavailable(why);
    }
    firstView.announceIfComplete(view.get());
    if (!firstView.hasWaitedForOthers(view.get(), phase.get()) && awaitsOutside.getAsBoolean()) {
      return PlainText.unavailable(
          "The outside instances have not reached this node yet. Ask again in a few seconds");
    }
    Set<String> wanted = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    Collections.addAll(
        wanted,
        StringUtils.tokenizeToStringArray(StringUtils.arrayToCommaDelimitedString(service), ","));
    RevocationList revoked = services.revocations();
    ShownValues shown = shownTo.apply(security);
    Groups groups = new Groups();
    Map<MetricsUrl, GossipInstance> members = instances();
    Set<MetricsUrl> outside = new HashSet<>();
    for (OutsideInstance each : services.outside().all()) {
      MetricsUrl url = MetricsUrl.of(each.service());
      if (url != null
          && (wanted.isEmpty() || wanted.contains(each.service().serviceId()))
          && takePlace(url, members, outside)) {
        groups.add(
            Map.of("targets", List.of(url.address()), "labels", TargetLabels.of(each, url, shown)));
      }
    }
    members.forEach((url, instance) -> {
      if ((wanted.isEmpty() || wanted.contains(instance.service().serviceId()))
          && revoked.find(instance.member()).isEmpty()) {
        groups.add(group(instance, url, shown));
      }
    });
    return new WebEndpointResponse<>(groups);
  }

  @Override
  public Map<String, ?> healthDetails() {
    String why = firstView.whyIncomplete(view.get(), phase.get());
    return why == null ? Map.of() : Map.of("targetsWithheld", why);
  }

  /** An outside instance replaces a failed member at its address, but nothing else. */
  private static boolean takePlace(
      MetricsUrl url, Map<MetricsUrl, GossipInstance> members, Set<MetricsUrl> outside) {
    members.computeIfPresent(
        url, (same, there) -> there.member().status().isActive() ? there : null);
    return !members.containsKey(url) && outside.add(url);
  }

  private synchronized Map<String, Object> group(
      GossipInstance instance, MetricsUrl url, ShownValues shown) {
    return knownGroups
        .computeIfAbsent(shown, any -> new WeakHashMap<>())
        .computeIfAbsent(
            instance,
            any ->
                Map.of(
                    "targets",
                    List.of(url.address()),
                    "labels",
                    TargetLabels.of(instance, url, shown)));
  }

  private synchronized Map<MetricsUrl, GossipInstance> instances() {
    Map<MetricsUrl, GossipInstance> instances = new LinkedHashMap<>();
    for (GossipInstance instance : services.peek().all()) {
      MetricsUrl url = MetricsUrl.of(instance.service());
      if (url != null) {
        instances.merge(url, instance, GossipTargetsEndpoint::younger);
      }
    }
    Phase now = phase.get();
    boolean mayBeCutOff = reconnection.isUnderWay(now) || now == Phase.ISOLATED;
    // The view is read second, so that a member that dies just now is in one of the lists.
    failed.in(view.get(), clock.instant(), mayBeCutOff).forEach(instances::putIfAbsent);
    return instances;
  }

  private static GossipInstance younger(GossipInstance one, GossipInstance other) {
    return other.member().generation() > one.member().generation() ? other : one;
  }
}
