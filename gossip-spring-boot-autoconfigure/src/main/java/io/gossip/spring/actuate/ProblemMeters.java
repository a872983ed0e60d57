package io.gossip.spring.actuate;

import io.gossip.membership.Problem;
import io.gossip.spring.actuate.explain.ApplicationProblems;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A gauge for each present problem. A kind that has occurred also has one for the member "none",
 * which is 0. One kind has that from the beginning, so that a healthy node has the meter.
 */
final class ProblemMeters {

  private final ApplicationProblems problems;
  private final MultiGauge gauges;
  private final Set<Problem.Kind> seen;
  private final Set<Tags> present = ConcurrentHashMap.newKeySet();

  ProblemMeters(ApplicationProblems problems, MeterRegistry registry, boolean hasAllSeries) {
    this.problems = problems;
    this.seen =
        hasAllSeries ? EnumSet.allOf(Problem.Kind.class) : EnumSet.of(Problem.Kind.NOT_JOINED);
    this.gauges =
        MultiGauge.builder("gossip.problems")
            .description("1 while a problem of this kind concerns this member")
            .register(registry);
  }

  void follow() {
    update();
    problems.afterEachCheck(this::update);
  }

  private void update() {
    Set<Tags> rows = new HashSet<>();
    for (Problem problem : problems.current()) {
      seen.add(problem.kind());
      rows.add(tags(problem.kind(), problem.member().value()));
    }
    present.retainAll(rows);
    present.addAll(rows);
    for (Problem.Kind kind : seen) {
      rows.add(tags(kind, "none"));
    }
    gauges.register(
        rows.stream()
            .<MultiGauge.Row<?>>map(
                tags -> MultiGauge.Row.of(tags, () -> present.contains(tags) ? 1 : 0))
            .toList());
  }

  private static Tags tags(Problem.Kind kind, String member) {
    return Tags.of("kind", TrafficMeters.tag(kind), "member", member);
  }
}
