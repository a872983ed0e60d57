package io.gossip.spring.otherregistry.instances;

import io.gossip.membership.OneLine;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.core.env.Environment;
import org.springframework.util.ConcurrentLruCache;

/**
 * Warns when a gateway that makes its routes from another registry finds a service that only the
 * cluster has. It may have been kept out of that registry so that it gets no route. A service that
 * has left the registry looks the same and needs its route, so none is held back. Thread-safe.
 */
final class NewRoutes {

  private static final int MAX_SERVICES = 10_000;
  private static final Logger log = LoggerFactory.getLogger(NewRoutes.class);

  private final Environment environment;
  private final ConcurrentLruCache<String, Boolean> seen =
      new ConcurrentLruCache<>(MAX_SERVICES, this::warn);

  NewRoutes(Environment environment) {
    this.environment = environment;
  }

  /** Notes the members of a service, and the instances that the other registry lists for it. */
  void found(List<ServiceInstance> members, List<ServiceInstance> listed) {
    if (listed.isEmpty()
        && !members.isEmpty()
        && members.stream().allMatch(each -> ListedInstances.registryOf(each).isEmpty())) {
      seen.get(members.get(0).getServiceId());
    }
  }

  private boolean warn(String service) {
    Binder properties = Binder.get(environment);
    boolean makesRoutes =
        properties.bind(GatewayPaths.LOCATOR + "enabled", Boolean.class).orElse(false);
    if (makesRoutes) {
      String selection = GatewayPaths.LOCATOR + "include-expression";
      log.atLevel(properties.bind(selection, String.class).isBound() ? Level.INFO : Level.WARN)
          .log(
              "The service {} is in the cluster, but not in the other registry. The clients of this"
                  + " gateway can reach it too, unless {} leaves it out or it has"
                  + " gossip.instance.register=false",
              OneLine.of(service),
              selection);
    }
    return makesRoutes;
  }
}
