package io.gossip.spring.actuate;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Problem;
import io.gossip.spring.actuate.explain.NotCalled;
import io.gossip.spring.loadbalancer.calls.CallTable;
import io.gossip.spring.loadbalancer.calls.CalledInstance;
import io.gossip.spring.loadbalancer.calls.ServiceCalls;
import io.gossip.spring.service.Avoidance;
import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.OutsideInstance;
import io.gossip.spring.service.ServiceRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Sums up all services of one report: members, outside instances, and what is only called. */
final class ServiceSummaries {

  /** The problems whose member is the name of a service. */
  private static final Set<String> OF_SERVICES =
      Set.of(
          Problem.Kind.NO_INSTANCE.name(),
          Problem.Kind.SERVICE_FAILS.name(),
          Problem.Kind.SHARE_UNMET.name());

  private final Explanations explanations;
  private final MemberQuery query;
  private final Map<String, ServiceTally> tallies = new HashMap<>();

  /** The instances that are not called and are no members. */
  private final Map<Place, Avoidance> others = new HashMap<>();

  private record Place(String service, @Nullable String uri) {}

  /**
   * A summary, and whether it was requested.
   *
   * @param isSelected whether the query selects the service, or one of its instances
   */
  record Found(ServiceSummary summary, boolean isSelected) {}

  ServiceSummaries(Explanations explanations, MemberQuery query, List<NotCalled> others) {
    this.explanations = explanations;
    this.query = query;
    others.forEach(
        each -> this.others.put(new Place(plain(each.service()), each.uri()), each.reason()));
  }

  /** Counts the instance of a member, whose state has begun at this time. */
  void add(GossipInstance instance, @Nullable Avoidance reason, Instant since, boolean isSelected) {
    Member member = instance.member();
    ServiceTally tally = tally(instance.service().serviceId());
    tally.isSelected |= isSelected;
    String lane = instance.lane();
    if (lane != null) {
      if (member.status().isActive()) {
        tally.addInLane(lane);
      }
      return;
    }
    if (member.status() == MemberStatus.LEFT) {
      tally.addLeft(instance.service());
    } else {
      tally.add(instance.service(), reason);
    }
    if ((reason == null || reason == Avoidance.PASSED_OVER)
        && explanations.reasons().errorOfFailing(instance) != null) {
      tally.noteFailing();
    }
    if (!member.status().isActive()) {
      tally.noteDeparture(since, member.status() == MemberStatus.DEAD);
    }
  }

  /** Counts an instance that has registered from outside. */
  void add(OutsideInstance instance, boolean isSelected) {
    ServiceRecord offer = instance.service();
    ServiceTally tally = tally(offer.serviceId());
    tally.isSelected |= isSelected;
    if (!instance.isRoutable()) {
      tally.add(offer, offer.hasPort() ? Avoidance.NOT_UP : Avoidance.NO_PORT);
      return;
    }
    tally.add(
        offer,
        others.isEmpty()
            ? null
            : others.remove(new Place(plain(offer.serviceId()), offer.uri().toString())));
  }

  /** Returns them all, those in the worst condition first, and then by name. */
  List<Found> finish(List<GossipDescriptor.Problem> problems, List<CalledInstance> called) {
    explanations
        .reasons()
        .countOthers()
        .forEach((service, count) ->
            tally(service)
                .addOthers(
                    count,
                    others.entrySet().stream()
                        .filter(each -> each.getKey().service.equals(plain(service)))
                        .map(Map.Entry::getValue)
                        .toList()));
    CallTable calls = explanations.calls();
    if (calls != null) {
      calls.all().stream().filter(ServiceCalls::isInUse).forEach(each -> tally(each.name()));
    }
    Set<String> failing =
        problems.stream()
            .filter(each -> OF_SERVICES.contains(each.kind()))
            .map(GossipDescriptor.Problem::member)
            .collect(Collectors.toSet());
    failing.forEach(this::tally);
    Set<String> found =
        called.stream()
            .filter(query::selects)
            .map(each -> plain(each.service()))
            .collect(Collectors.toSet());
    List<Found> all = new ArrayList<>();
    tallies.forEach((name, tally) ->
        all.add(
            new Found(
                tally.summary(
                    failing.contains(name),
                    explanations.shares().of(name),
                    calls == null ? null : calls.find(name)),
                tally.isSelected || found.contains(name) || query.selectsService(name))));
    all.sort(
        Comparator.comparing((Found each) -> each.summary.condition())
            .thenComparing(each -> each.summary.name()));
    return all;
  }

  private ServiceTally tally(String service) {
    return tallies.computeIfAbsent(plain(service), ServiceTally::new);
  }

  private static String plain(String service) {
    return service.toLowerCase(Locale.ROOT);
  }
}
