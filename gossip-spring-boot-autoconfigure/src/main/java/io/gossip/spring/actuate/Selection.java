package io.gossip.spring.actuate;

import io.gossip.membership.Member;
import io.gossip.spring.actuate.explain.CallReasons;
import io.gossip.spring.actuate.explain.NotCalled;
import io.gossip.spring.loadbalancer.calls.CallTable;
import io.gossip.spring.loadbalancer.calls.CalledInstance;
import io.gossip.spring.service.Avoidance;
import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.OutsideDirectory;
import io.gossip.spring.service.OutsideInstance;
import io.gossip.swim.SwimReport;
import io.gossip.swim.SwimReport.MemberReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What one request selects of a report. Each list begins with what matters most if it is cut.
 *
 * @param troubledServices those that are failing, unavailable or degraded, selected or not
 */
record Selection(
    List<MemberReport> members,
    List<OutsideInstance> outside,
    List<ServiceSummary> services,
    List<ServiceSummary> troubledServices,
    List<NotCalled> notCalled,
    List<CalledInstance> calls) {

  static Selection of(
      SwimReport report,
      Instant reportedAt,
      OutsideDirectory directory,
      List<GossipDescriptor.Problem> problems,
      Explanations explanations,
      MemberQuery query) {
    CallReasons reasons = explanations.reasons();
    List<NotCalled> avoidedMembers = reasons.ofMembers(report);
    List<NotCalled> avoidedOthers = reasons.ofOthers();
    Map<String, Avoidance> avoided = new HashMap<>();
    avoidedMembers.forEach(each -> avoided.put(each.member(), each.reason()));
    ServiceSummaries summaries = new ServiceSummaries(explanations, query, avoidedOthers);

    List<MemberReport> members = new ArrayList<>();
    for (MemberReport each : report.members()) {
      GossipInstance instance = reasons.instance(each.member());
      boolean isSelected = query.selects(each.member(), instance);
      if (isSelected) {
        members.add(each);
      }
      if (instance != null) {
        summaries.add(
            instance,
            avoided.get(each.member().id().value()),
            reportedAt.minus(each.since()),
            isSelected);
      }
    }
    if (query.isTroubleFirst()) {
      members.sort(Comparator.comparingInt(each -> rank(each.member(), avoided)));
    }

    List<OutsideInstance> outside = new ArrayList<>();
    for (OutsideInstance each : directory.all()) {
      boolean isSelected = query.selects(each);
      if (isSelected) {
        outside.add(each);
      }
      summaries.add(each, isSelected);
    }
    outside.sort(Comparator.comparing(OutsideInstance::isRoutable));

    CallTable calls = explanations.calls();
    List<CalledInstance> called = calls == null ? List.of() : calls.called();
    List<ServiceSummaries.Found> services = summaries.finish(problems, called);
    return new Selection(
        members,
        outside,
        services.stream()
            .filter(ServiceSummaries.Found::isSelected)
            .map(ServiceSummaries.Found::summary)
            .toList(),
        services.stream()
            .map(ServiceSummaries.Found::summary)
            .filter(each -> each.condition() != ServiceSummary.Condition.AVAILABLE)
            .toList(),
        Stream.concat(avoidedMembers.stream(), avoidedOthers.stream())
            .filter(each -> query.isAbout(each.service()))
            .sorted(Comparator.comparing(each -> each.reason() == Avoidance.DEPARTED))
            .toList(),
        called.stream().filter(each -> query.isAbout(each.service())).toList());
  }

  /** Dead members are listed for an hour, and must not use up the room for present troubles. */
  private static int rank(Member member, Map<String, Avoidance> avoided) {
    return switch (member.status()) {
      case SUSPECT -> 0;
      case ALIVE -> {
        Avoidance reason = avoided.get(member.id().value());
        yield reason == null || reason == Avoidance.NO_PORT ? 3 : 1;
      }
      case DEAD -> 2;
      case LEFT -> 4;
    };
  }
}
