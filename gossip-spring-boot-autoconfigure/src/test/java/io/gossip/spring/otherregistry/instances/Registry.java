package io.gossip.spring.otherregistry.instances;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/** Another registry, with one service. */
final class Registry implements DiscoveryClient {

  final List<ServiceInstance> instances = new ArrayList<>();
  boolean isDown;

  /** It answers when this is complete. */
  volatile CompletableFuture<Boolean> gate = CompletableFuture.completedFuture(true);

  /** Adds instances at these addresses. */
  void addInstances(String... addresses) {
    for (String address : addresses) {
      int colon = address.lastIndexOf(':');
      instances.add(
          new DefaultServiceInstance(
              "eureka-" + address,
              "stock",
              address.substring(0, colon),
              Integer.parseInt(address.substring(colon + 1)),
              false));
    }
  }

  @Override
  public String description() {
    return "Eureka";
  }

  @Override
  public List<ServiceInstance> getInstances(String serviceId) {
    gate.join();
    if (isDown) {
      throw new IllegalStateException("down");
    }
    return List.copyOf(instances);
  }

  @Override
  public List<String> getServices() {
    return List.of("stock");
  }
}
