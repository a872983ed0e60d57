package io.gossip.spring.discovery;

import io.gossip.spring.service.ServiceRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.util.ClassUtils;

/**
 * Makes a {@code ConsulServiceInstance} without tags for a member, while Consul does not answer.
 * The starter does not depend on Consul, so it uses reflection.
 */
final class EarlyConsulInstance {

  private static final Logger log = LoggerFactory.getLogger(EarlyConsulInstance.class);

  private static final String INSTANCE =
      "org.springframework.cloud.consul.discovery.ConsulServiceInstance";

  private EarlyConsulInstance() {}

  /** Returns {@code null} if Consul's class is not as expected. */
  static @Nullable ServiceInstance of(GossipServiceInstance member) {
    try {
      return (ServiceInstance)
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
    } catch (ReflectiveOperationException | RuntimeException e) {
      log.debug("Could not give {} the class {}", member, INSTANCE, e);
      return null;
    }
  }
}
