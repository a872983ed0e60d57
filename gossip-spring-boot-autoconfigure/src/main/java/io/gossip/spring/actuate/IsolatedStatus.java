package io.gossip.spring.actuate;

import io.gossip.spring.GossipProperties;
import java.util.Locale;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.health.actuate.endpoint.StatusAggregator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.core.env.Environment;

/**
 * The health status of a node that does not find enough other members. Unless the application asks
 * for it, this status never lowers the overall health: load balancers and other registries follow
 * that, and would take a working instance out of service.
 */
public final class IsolatedStatus {

  private final Status configured;
  private final boolean isAskedFor;
  private final ObjectProvider<StatusAggregator> aggregator;

  /** Uses the application's aggregator only when the status is needed. */
  public IsolatedStatus(
      GossipProperties.Health properties,
      Environment environment,
      ObjectProvider<StatusAggregator> aggregator) {
    this.configured =
        new Status(properties.isolatedStatus().toUpperCase(Locale.ROOT).replace('-', '_'));
    this.isAskedFor =
        properties.minMembers() > 1
            || Binder.get(environment)
                .bind("gossip.health.isolated-status", String.class)
                .isBound();
    this.aggregator = aggregator;
  }

  Status get() {
    return isAskedFor || !lowersOverallStatus() ? configured : Status.UP;
  }

  private boolean lowersOverallStatus() {
    StatusAggregator overall = aggregator.getIfUnique();
    return overall != null && !Status.UP.equals(overall.getAggregateStatus(Status.UP, configured));
  }
}
