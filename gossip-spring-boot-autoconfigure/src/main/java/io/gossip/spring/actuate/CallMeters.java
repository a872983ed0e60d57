package io.gossip.spring.actuate;

import io.gossip.spring.loadbalancer.Balancing;
import io.gossip.spring.loadbalancer.calls.CallTable;
import io.gossip.spring.loadbalancer.damping.FlapScores;
import io.gossip.spring.loadbalancer.portcheck.LostCalls;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.jspecify.annotations.Nullable;

/**
 * The meters {@code gossip.loadbalancer.*}.
 *
 * @param scores {@code null} without the damping of flaps
 * @param balancing {@code null} without the starter's load balancer
 */
public record CallMeters(
    @Nullable FlapScores scores, @Nullable Balancing balancing, boolean hasFeedback)
    implements MeterBinder {

  @Override
  public void bindTo(MeterRegistry registry) {
    if (scores != null) {
      Gauge.builder("gossip.loadbalancer.damped", scores, all -> all.damped().size())
          .description("Members that callers avoid, because they failed and returned too often")
          .register(registry);
    }
    if (balancing == null) {
      return;
    }
    FunctionCounter.builder(
            "gossip.loadbalancer.calls.repeated", balancing.table(), CallTable::repeated)
        .description("Further attempts after a connection was refused or broke")
        .register(registry);
    FunctionCounter.builder("gossip.loadbalancer.calls.lost", balancing.lost(), LostCalls::ended)
        .description("Calls that were aborted because their instance had vanished")
        .register(registry);
    if (hasFeedback) {
      Gauge.builder("gossip.loadbalancer.quarantined", balancing.table(), CallTable::avoided)
          .description("Instances avoided because calls to them have failed")
          .register(registry);
    }
  }
}
