package io.gossip.spring.actuate;

import io.gossip.membership.Problem;
import io.gossip.spring.actuate.explain.ApplicationProblems;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A gauge for each present problem. Each kind also has one for the member "none", which is 0, so
 * that a healthy node has the meter but no id of a member in its tags.
 */
public final class ProblemMeters implements MeterBinder {

  private final ApplicationProblems problems;

  /** Shows these problems. */
  public ProblemMeters(ApplicationProblems problems) {

    this.problems = problems;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    MultiGauge gauges =
        MultiGauge.builder("gossip.problems")
            .description("1 while a problem of this kind concerns this member")
            .register(registry);
    Set<Tags> present = ConcurrentHashMap.newKeySet();
    update(gauges, present);
    problems.afterEachCheck(() -> update(gauges, present));
  }

  private void update(MultiGauge gauges, Set<Tags> present) {
    Set<Tags> rows = new HashSet<>();
    problems.current().forEach(problem -> rows.add(tags(problem.kind(), problem.member().value())));
    present.retainAll(rows);
    present.addAll(rows);
    for (Problem.Kind kind : Problem.Kind.values()) {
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
