package io.gossip.spring.otherregistry.instances;

import io.gossip.spring.discovery.GossipServiceInstance;
import io.gossip.spring.service.ConsulTags;
import io.gossip.spring.service.ServiceRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.util.ClassUtils;

/**
 * Makes a {@code ConsulServiceInstance} for a member, while Consul does not answer. The starter
 * does not depend on Consul, so it uses reflection.
 */
final class EarlyConsulInstance {

  private static final Logger log = LoggerFactory.getLogger(EarlyConsulInstance.class);

  private static final String INSTANCE =
      "org.springframework.cloud.consul.discovery.ConsulServiceInstance";

  private static final String SERVICE = "healthService.service.";

  private EarlyConsulInstance() {}

  /** Returns {@code null} if Consul's class is not as expected. */
  static @Nullable ServiceInstance of(GossipServiceInstance member) {
    try {
      ServiceInstance instance =
          (ServiceInstance)
              ClassUtils.forName(INSTANCE, EarlyConsulInstance.class.getClassLoader())
                  .getConstructor(
                      String.class,
                      String.class,
                      String.class,
                      int.class,
                      boolean.class,
                      Map.class,
                      List.class)
                  .newInstance(
                      member
                          .getMetadata()
                          .getOrDefault(ServiceRecord.REGISTERED_ID, member.getInstanceId()),
                      member.getServiceId(),
                      member.getHost(),
                      member.getPort(),
                      member.isSecure(),
                      new HashMap<>(member.getMetadata()),
                      List.of());
      describe(instance);
      return instance;
    } catch (ReflectiveOperationException | RuntimeException e) {
      log.debug("Could not give {} the class {}", member, INSTANCE, e);
      return null;
    }
  }

  /** Adds the answer that Consul would give, from which the instance also takes its tags. */
  private static void describe(ServiceInstance instance) {
    Map<String, String> metadata = Objects.requireNonNull(instance.getMetadata());
    BeanWrapper bean = new BeanWrapperImpl(instance);
    bean.setAutoGrowNestedPaths(true);
    bean.setPropertyValue(SERVICE + "tags", ConsulTags.of(metadata));
    bean.setPropertyValue(SERVICE + "id", instance.getInstanceId());
    bean.setPropertyValue(SERVICE + "service", instance.getServiceId());
    bean.setPropertyValue(SERVICE + "address", instance.getHost());
    bean.setPropertyValue(SERVICE + "port", instance.getPort());
    bean.setPropertyValue(SERVICE + "meta", metadata);
    bean.setPropertyValue("healthService.node.address", instance.getHost());
    bean.setPropertyValue("healthService.checks", List.of());
  }
}
