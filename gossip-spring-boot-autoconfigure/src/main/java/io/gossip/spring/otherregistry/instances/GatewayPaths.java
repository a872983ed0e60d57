package io.gossip.spring.otherregistry.instances;

import io.gossip.membership.OneLine;
import io.gossip.spring.discovery.InstanceCopies;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.core.env.Environment;

/**
 * Keeps the paths of a gateway that makes its routes from service ids. Eureka writes these in upper
 * case, so in such a gateway a member does so too while Eureka lists its service. Thread-safe.
 */
final class GatewayPaths {

  static final String LOCATOR = "spring.cloud.gateway.server.webflux.discovery.locator.";
  private static final Logger log = LoggerFactory.getLogger(GatewayPaths.class);

  private final Environment environment;
  private final AtomicBoolean hasWarned = new AtomicBoolean();

  /** Creates it for an application that may or may not be such a gateway. */
  GatewayPaths(Environment environment) {
    this.environment = environment;
  }

  /** Returns the members with their service id written as in the other registry's instances. */
  List<ServiceInstance> keep(List<ServiceInstance> members, List<ServiceInstance> listed) {
    if (members.isEmpty() || listed.isEmpty()) {
      return members;
    }
    String own = members.get(0).getServiceId();
    String former = listed.get(0).getServiceId();
    if (own.equals(former) || !own.equalsIgnoreCase(former) || !makesPathsFromIds()) {
      return members;
    }
    if (hasWarned.compareAndSet(false, true)) {
      log.warn(
          "The path /{}/ of this gateway would change to /{}/ when the other registry no longer"
              + " lists that service, and so would others. Before that, set {}=true and let the"
              + " gateway's clients use paths in lower case",
          OneLine.of(former),
          own,
          LOCATOR + "lower-case-service-id");
    }
    return members.stream()
        .<ServiceInstance>map(each -> InstanceCopies.withServiceId(each, former))
        .toList();
  }

  private boolean makesPathsFromIds() {
    return environment.getProperty(LOCATOR + "enabled", Boolean.class, false)
        && !Binder.get(environment)
            .bind(LOCATOR + "lower-case-service-id", Boolean.class)
            .orElse(false);
  }
}
