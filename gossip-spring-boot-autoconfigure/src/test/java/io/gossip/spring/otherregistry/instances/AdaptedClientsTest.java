package io.gossip.spring.otherregistry.instances;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.service.ServiceRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Test;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClient;

/** A client of Spring Cloud whose answers the application may filter, as by its environment. */
class AdaptedClientsTest {

  private final ServiceInstance dev = member("dev", "eureka");
  private final ServiceInstance prod = member("prod", "eureka");
  private final ServiceInstance moved = member("moved", "");

  @Test
  void anAspectKeepsAwayTheRegisteredMembersThatItLeavesOut() {
    assertThat(called(withAspect(List.of(dev)))).containsExactly(dev, moved);
    assertThat(called(withAspect(List.of()))).containsExactly(moved);
  }

  @Test
  void soDoesASubclassThatLeavesOutAll() {
    assertThat(called(new CompositeDiscoveryClient(new ArrayList<>()) {})).containsExactly(moved);
  }

  @Test
  void anUnchangedClientKeepsNoneAway() {
    assertThat(called(new CompositeDiscoveryClient(new ArrayList<>())))
        .containsExactly(dev, prod, moved);
  }

  private List<ServiceInstance> called(DiscoveryClient client) {
    OtherClients clients = new OtherClients(BeanLocks.NONE, () -> {}, 0);
    try {
      Listing listing = clients.instances(List.of(client), "stock", false, new ArrayList<>());
      return RegistryFilter.NONE.apply(List.of(dev, prod, moved), listing);
    } finally {
      clients.close();
    }
  }

  private static DiscoveryClient withAspect(List<ServiceInstance> answer) {
    ProxyFactory factory = new ProxyFactory(new CompositeDiscoveryClient(new ArrayList<>()));
    factory.setProxyTargetClass(true);
    factory.addAdvice(
        (MethodInterceptor)
            call -> call.getMethod().getName().equals("getInstances") ? answer : call.proceed());
    return (DiscoveryClient) factory.getProxy();
  }

  private static ServiceInstance member(String host, String registry) {
    return new DefaultServiceInstance(
        host, "stock", host, 80, false, Map.of(ServiceRecord.REGISTERED_IN, registry));
  }
}
