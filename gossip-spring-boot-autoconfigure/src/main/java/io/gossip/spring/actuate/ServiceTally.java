package io.gossip.spring.actuate;

import io.gossip.spring.actuate.ServiceSummary.Condition;
import io.gossip.spring.loadbalancer.calls.ServiceCalls;
import io.gossip.spring.loadbalancer.calls.VersionCalls;
import io.gossip.spring.service.Avoidance;
import io.gossip.spring.service.ServiceRecord;
import io.gossip.spring.service.Shares;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Counts the instances of one service, and makes its summary. */
final class ServiceTally {

  /** The reasons that nobody has intended. */
  private static final Set<String> FAULTS =
      Set.of("DEPARTED", "DOWN", "QUARANTINED", "CLOSED", "SUSPECTED", "FLAPPING");

  /** The reasons that do not keep the other applications from calling an instance. */
  private static final Set<String> OF_THIS_CALLER = Set.of("SELF", "UNLISTED");

  /** A service is degraded if at least this many calls, and the share below, have failed. */
  private static final int LEAST_FAILURES = 5;

  private static final int CALLS_PER_FAILURE = 20;

  private static final class Count {
    int instances;
    int callable;
  }

  /** Whether the request has selected the service, or one of its instances. */
  boolean isSelected;

  private final String name;
  private final Count all = new Count();
  private final Map<String, Integer> notCalled = new TreeMap<>();
  private final Map<@Nullable String, Count> versions = new HashMap<>();
  private final Map<String, Integer> lanes = new TreeMap<>();
  private boolean hasHadPort;
  private int failing;
  private int left;
  private @Nullable Instant lastDeparture;
  private @Nullable Instant lastDeath;

  ServiceTally(String name) {
    this.name = name;
  }

  /**
   * Counts a usual instance.
   *
   * @param reason {@code null} if it is called
   */
  void add(ServiceRecord instance, @Nullable Avoidance reason) {
    hasHadPort |= instance.hasPort();
    Count version = versions.computeIfAbsent(instance.announcedVersion(), absent -> new Count());
    version.instances++;
    all.instances++;
    if (reason == null) {
      version.callable++;
      all.callable++;
    } else {
      notCalled.merge(
          reason == Avoidance.NOT_UP ? instance.status().name() : reason.name(), 1, Integer::sum);
    }
  }

  void noteFailing() {
    failing++;
  }

  void addLeft(ServiceRecord instance) {
    hasHadPort |= instance.hasPort();
    left++;
  }

  void addInLane(String lane) {
    lanes.merge(lane, 1, Integer::sum);
  }

  /** Counts instances of which only another registry knows more. */
  void addOthers(int count, List<Avoidance> reasons) {
    hasHadPort |= count > 0;
    all.instances += count;
    all.callable += Math.max(0, count - reasons.size());
    reasons.forEach(reason -> notCalled.merge(reason.name(), 1, Integer::sum));
  }

  void noteDeparture(Instant at, boolean isDeath) {
    if (isDeath && (lastDeath == null || at.isAfter(lastDeath))) {
      lastDeath = at;
    }
    if (lastDeparture == null || at.isAfter(lastDeparture)) {
      lastDeparture = at;
    }
  }

  /**
   * Returns the summary.
   *
   * @param calls {@code null} if this application has not called the service
   */
  ServiceSummary summary(boolean hasProblem, Shares shares, @Nullable ServiceCalls calls) {
    VersionCalls.Figures lastMinute =
        calls == null ? VersionCalls.Figures.NONE : calls.lastMinute();
    return new ServiceSummary(
        name,
        hasProblem ? Condition.FAILING : condition(lastMinute),
        all.instances,
        all.callable,
        notCalled,
        failing,
        manyFail(lastMinute),
        left,
        lastDeparture,
        lastDeath,
        versions(shares, calls == null ? List.of() : calls.versions()),
        lanes.entrySet().stream()
            .limit(ServiceSummary.MAX_NAMES)
            .collect(
                Collectors.toMap(
                    Map.Entry::getKey, Map.Entry::getValue, Integer::sum, TreeMap::new)),
        lastMinute);
  }

  private Condition condition(VersionCalls.Figures calls) {
    if (all.callable == 0
        && hasHadPort
        && Collections.disjoint(notCalled.keySet(), OF_THIS_CALLER)) {
      return Condition.UNAVAILABLE;
    }
    return manyFail(calls) || failing > 0 || !Collections.disjoint(notCalled.keySet(), FAULTS)
        ? Condition.DEGRADED
        : Condition.AVAILABLE;
  }

  private static boolean manyFail(VersionCalls.Figures calls) {
    return calls.failures() >= LEAST_FAILURES
        && calls.failures() * CALLS_PER_FAILURE >= calls.calls();
  }

  private List<ServiceSummary.Version> versions(Shares shares, List<VersionCalls> calls) {
    Map<@Nullable String, VersionCalls.Figures> figures = new HashMap<>();
    calls.stream()
        .filter(each -> each.lane() == null)
        .forEach(each -> figures.put(each.version(), each.lastMinute()));
    shares.percents().keySet().forEach(version -> versions.putIfAbsent(version, new Count()));
    return versions.entrySet().stream()
        .map(each ->
            new ServiceSummary.Version(
                each.getKey(),
                each.getKey() == null ? null : shares.percents().get(each.getKey()),
                each.getValue().instances,
                each.getValue().callable,
                figures.getOrDefault(each.getKey(), VersionCalls.Figures.NONE)))
        .sorted(
            Comparator.comparing((ServiceSummary.Version each) -> each.percent() == null)
                .thenComparing(each -> Objects.requireNonNullElse(each.version(), "")))
        .limit(ServiceSummary.MAX_NAMES)
        .toList();
  }
}
