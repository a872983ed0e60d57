package io.gossip.spring.loadbalancer;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.loadbalancer.config.LoadBalancerZoneConfig;

/**
 * Keeps calls in the caller's zone while at least half of its instances there can take them.
 *
 * @param config has the zone, which Eureka's client may set after the list was created
 */
record ZonePreference(LoadBalancerZoneConfig config) {

  /**
   * Returns the instances among which a call is placed.
   *
   * @param all the instances of the service
   * @param rest those of them that are not avoided
   * @param isSound whether an instance neither fails nor is overloaded
   */
  List<ServiceInstance> apply(
      List<ServiceInstance> all, List<ServiceInstance> rest, Predicate<ServiceInstance> isSound) {
    List<ServiceInstance> near = rest.stream().filter(this::isNear).toList();
    if (near.isEmpty()) {
      return rest;
    }
    boolean isEnough =
        2 * near.stream().filter(isSound).count() >= all.stream().filter(this::isNear).count();
    return isEnough || rest.stream().noneMatch(each -> !isNear(each) && isSound.test(each))
        ? near
        : rest;
  }

  /** Returns whether calls leave the zone although one of its instances accepts connections. */
  boolean spillsOver(List<ServiceInstance> open, List<ServiceInstance> preferred) {
    return open.stream().anyMatch(this::isNear) && !preferred.stream().allMatch(this::isNear);
  }

  boolean isNear(ServiceInstance instance) {
    Map<String, String> metadata = instance.getMetadata();
    String zone = config.getZone();
    return metadata != null && zone != null && zone.equalsIgnoreCase(metadata.get("zone"));
  }
}
