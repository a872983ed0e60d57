package io.gossip.spring.loadbalancer;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerProperties;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import reactor.core.publisher.Flux;

/** The instance that the cookie of a call names, or else those that take new sessions. */
final class SessionList extends DelegatingServiceInstanceListSupplier {

  /** The metadata with which an instance lets its sessions run out. */
  private static final String NEW_SESSIONS = "new-sessions";

  private final LoadBalancerProperties properties;

  SessionList(ServiceInstanceListSupplier list, LoadBalancerClientFactory factory) {
    super(list);
    properties =
        Objects.requireNonNullElseGet(
            factory.getProperties(list.getServiceId()), LoadBalancerProperties::new);
  }

  @Override
  public Flux<List<ServiceInstance>> get() {
    return delegate.get().map(SessionList::forNewSession);
  }

  @Override
  @SuppressWarnings("rawtypes") // as inherited
  public Flux<List<ServiceInstance>> get(Request request) {
    Map<String, List<String>> cookies = RequestCookies.of(request);
    String name = properties.getStickySession().getInstanceIdCookieName();
    List<String> ids = new ArrayList<>();
    // A browser has one cookie of a name for all services behind a gateway.
    cookies.forEach((cookie, values) -> {
      if (cookie.equalsIgnoreCase(name + "-" + getServiceId())) {
        ids.addAll(values);
      }
    });
    ids.addAll(cookies.getOrDefault(name, List.of()));
    return delegate.get(request).map(all -> select(all, ids));
  }

  private static List<ServiceInstance> select(List<ServiceInstance> all, List<String> ids) {
    for (String id : ids) {
      for (ServiceInstance each : all) {
        if (id != null && id.equals(each.getInstanceId())) {
          return List.of(each);
        }
      }
    }
    return forNewSession(all);
  }

  private static List<ServiceInstance> forNewSession(List<ServiceInstance> all) {
    List<ServiceInstance> willing = all.stream().filter(SessionList::takesNewSessions).toList();
    return willing.isEmpty() || willing.size() == all.size() ? all : willing;
  }

  private static boolean takesNewSessions(ServiceInstance instance) {
    Map<String, String> metadata = instance.getMetadata();
    return metadata == null || !"false".equalsIgnoreCase(metadata.get(NEW_SESSIONS));
  }
}
