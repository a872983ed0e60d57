package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.actuate.ClusterTag;
import io.gossip.spring.actuate.GossipEventMeters;
import io.gossip.spring.actuate.GossipMeterBinder;
import io.gossip.spring.actuate.ProblemMeters;
import io.gossip.spring.actuate.Reports;
import io.gossip.spring.actuate.explain.ApplicationProblems;
import io.gossip.spring.event.DispatchTimes;
import io.gossip.spring.event.GossipEventPublisher;
import io.gossip.spring.loadbalancer.calls.CallTable;
import io.gossip.spring.loadbalancer.damping.FlapScores;
import io.gossip.spring.loadbalancer.portcheck.LostCalls;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.micrometer.metrics.autoconfigure.MeterRegistryCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The meters {@code gossip.*}. */
@AutoConfiguration(
    after = {GossipAutoConfiguration.class, GossipLoadBalancerAutoConfiguration.class})
@ConditionalOnClass(MeterBinder.class)
@ConditionalOnBean(GossipNode.class)
public final class GossipMetricsAutoConfiguration {

  @Bean
  static ClusterTag gossipClusterTag(GossipProperties properties) {
    return new ClusterTag(properties.clusterName());
  }

  @Bean
  @ConditionalOnMissingBean
  GossipMeterBinder gossipMeterBinder(GossipNode node, Reports reports) {
    return new GossipMeterBinder(node, reports);
  }

  @Bean
  @ConditionalOnMissingBean
  GossipEventMeters gossipEventMeters(GossipNode node, GossipProperties properties) {
    return new GossipEventMeters(node, properties.metrics().services());
  }

  @Bean
  ProblemMeters gossipProblemMeters(ApplicationProblems problems) {
    return new ProblemMeters(problems);
  }

  @Bean
  @ConditionalOnBean(GossipEventPublisher.class)
  MeterBinder gossipDispatchMeters(GossipEventPublisher publisher) {
    return registry -> {
      dispatch(registry, publisher.successes(), "success");
      dispatch(registry, publisher.failures(), "failure");
    };
  }

  private static void dispatch(MeterRegistry registry, DispatchTimes times, String outcome) {
    FunctionTimer.builder(
            "gossip.events.dispatch",
            times,
            DispatchTimes::count,
            DispatchTimes::nanos,
            TimeUnit.NANOSECONDS)
        .description("Time that the application's listeners need for an event")
        .tag("outcome", outcome)
        .register(registry);
  }

  @Bean
  @ConditionalOnBean(FlapScores.class)
  MeterBinder gossipFlapMeters(FlapScores scores) {
    return registry ->
        Gauge.builder("gossip.loadbalancer.damped", scores, all -> all.damped().size())
            .description("Members that are called last, because they failed and returned too often")
            .register(registry);
  }

  @Bean
  @ConditionalOnBean(CallTable.class)
  MeterBinder gossipCallMeters(CallTable calls, LostCalls lost) {
    return registry -> {
      FunctionCounter.builder("gossip.loadbalancer.calls.repeated", calls, CallTable::repeated)
          .description("Calls that reached no server and went to another instance")
          .register(registry);
      FunctionCounter.builder("gossip.loadbalancer.calls.lost", lost, LostCalls::ended)
          .description("Calls that were ended because their instance had vanished")
          .register(registry);
    };
  }

  @Bean
  @ConditionalOnBean(CallTable.class)
  @ConditionalOnBooleanProperty(
      name = "gossip.loadbalancer.feedback.enabled",
      matchIfMissing = true)
  MeterBinder gossipQuarantineMeters(CallTable calls) {
    return registry ->
        Gauge.builder("gossip.loadbalancer.quarantined", calls, CallTable::avoided)
            .description("Instances avoided because calls to them have failed")
            .register(registry);
  }

  /**
   * Actuator keeps meters for each host that is called. That would fill the heap of a crawler that
   * has Actuator only through the starter. A registry that exports its meters is left alone.
   */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(MeterRegistryCustomizer.class)
  static final class CalledHosts {

    @Bean
    static MeterRegistryCustomizer<SimpleMeterRegistry> gossipCalledHostsLimit() {
      return registry ->
          registry
              .config()
              .meterFilter(
                  MeterFilter.maximumAllowableTags(
                      "http.client.requests", "client.name", 1000, MeterFilter.deny()));
    }
  }
}
