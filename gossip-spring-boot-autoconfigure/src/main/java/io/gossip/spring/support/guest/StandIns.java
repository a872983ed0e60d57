package io.gossip.spring.support.guest;

import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.ReactiveHealthIndicator;
import org.springframework.util.ClassUtils;
import reactor.core.publisher.Mono;

/** Beans that replace a health check or meters of Actuator that would stop the start. */
final class StandIns {

  private static final String CHECK =
      "org.springframework.boot.health.contributor.HealthContributor";
  private static final String REACTIVE_CHECK =
      "org.springframework.boot.health.contributor.ReactiveHealthContributor";
  private static final String METERS = "io.micrometer.core.instrument.binder.MeterBinder";

  private StandIns() {}

  /** Returns whether a bean of this type can be replaced. Needs no class of Actuator. */
  static boolean existFor(Class<?> type) {
    return type.getName().startsWith("org.springframework.boot.")
        && (is(type, CHECK) || is(type, REACTIVE_CHECK) || is(type, METERS));
  }

  /** Returns a check whose status is unknown for this reason, or a binder without meters. */
  static Object of(Class<?> type, String reason) {
    if (is(type, METERS)) {
      return Meters.none();
    }
    return is(type, CHECK) ? Checks.unknown(reason) : ReactiveChecks.unknown(reason);
  }

  private static boolean is(Class<?> type, String name) {
    return type.getName().equals(name)
        || ClassUtils.getAllInterfacesForClassAsSet(type).stream()
            .anyMatch(each -> each.getName().equals(name));
  }

  // Separate classes, because each needs a library that may be missing.

  private static final class Meters {
    static Object none() {
      return (MeterBinder) registry -> {};
    }
  }

  private static final class Checks {
    static Object unknown(String reason) {
      return (HealthIndicator) () -> health(reason);
    }

    static Health health(String reason) {
      return Health.unknown().withDetail("reason", reason).build();
    }
  }

  private static final class ReactiveChecks {
    static Object unknown(String reason) {
      return (ReactiveHealthIndicator) () -> Mono.just(Checks.health(reason));
    }
  }
}
