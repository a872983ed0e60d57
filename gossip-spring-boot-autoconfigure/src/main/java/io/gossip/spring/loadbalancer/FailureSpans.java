package io.gossip.spring.loadbalancer;

import io.gossip.spring.loadbalancer.calls.FailedCall;
import io.gossip.spring.loadbalancer.clients.Requests;
import io.micrometer.common.KeyValue;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Adds the description of a failed call to the caller's observation, and so to its span. The values
 * have a high cardinality, so meters do not get them.
 */
final class FailureSpans implements BiConsumer<Map<String, Object>, FailedCall> {

  private final ObjectProvider<ObservationRegistry> registry;

  private FailureSpans(ApplicationContext context) {
    registry = context.getBeanProvider(ObservationRegistry.class);
  }

  /** Returns what takes a failed call, with the attributes of its request. */
  static BiConsumer<Map<String, Object>, FailedCall> of(ApplicationContext context) {
    return ClassUtils.isPresent(
            "io.micrometer.observation.Observation", FailureSpans.class.getClassLoader())
        ? new FailureSpans(context)
        : (attributes, failure) -> {};
  }

  @Override
  public void accept(Map<String, Object> attributes, FailedCall failure) {
    Observation.Context span = find(attributes);
    if (span != null) {
      add(span, "instance", failure.instance());
      add(span, "version", failure.version());
      add(span, "method", failure.method());
      add(span, "path", failure.path());
      add(span, "cause", failure.cause());
    }
  }

  /** {@code WebClient} and the gateways keep theirs among the attributes. */
  private Observation.@Nullable Context find(Map<String, Object> attributes) {
    if (attributes.get(Requests.OBSERVATION) instanceof Observation own && !own.isNoop()) {
      return own.getContext();
    }
    for (Object each : attributes.values()) {
      if (each instanceof Observation.Context context) {
        return context;
      }
    }
    Observation.Scope scope =
        registry.getIfUnique(() -> ObservationRegistry.NOOP).getCurrentObservationScope();
    while (scope != null
        && scope.getCurrentObservation().isNoop()) { // a client that is not observed
      scope = scope.getPreviousObservationScope();
    }
    return scope == null ? null : scope.getCurrentObservation().getContext();
  }

  private static void add(Observation.Context span, String name, @Nullable String value) {
    if (value != null) {
      span.addHighCardinalityKeyValue(KeyValue.of("gossip.failure." + name, value));
    }
  }
}
