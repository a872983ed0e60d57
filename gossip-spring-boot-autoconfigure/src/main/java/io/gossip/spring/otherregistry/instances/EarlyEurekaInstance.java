package io.gossip.spring.otherregistry.instances;

import io.gossip.spring.discovery.GossipServiceInstance;
import io.gossip.spring.service.ServiceRecord;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.util.ClassUtils;

/**
 * Makes an {@code EurekaServiceInstance} for a member that Eureka does not list yet. The starter
 * does not depend on Eureka, so it uses reflection.
 */
final class EarlyEurekaInstance {

  private static final Logger log = LoggerFactory.getLogger(EarlyEurekaInstance.class);

  private static final String INSTANCE =
      "org.springframework.cloud.netflix.eureka.EurekaServiceInstance";
  private static final String INFO = "com.netflix.appinfo.InstanceInfo";

  private EarlyEurekaInstance() {}

  /** Returns {@code null} if Eureka's classes are not as expected. */
  static @Nullable ServiceInstance of(GossipServiceInstance member) {
    try {
      return (ServiceInstance) type(INSTANCE).getConstructor(type(INFO)).newInstance(info(member));
    } catch (ReflectiveOperationException | RuntimeException e) {
      log.debug("Could not give {} the class {}", member, INSTANCE, e);
      return null;
    }
  }

  private static Object info(GossipServiceInstance member) throws ReflectiveOperationException {
    Class<?> type = type(INFO + "$Builder");
    Object builder = type.getMethod("newBuilder").invoke(null);
    Map<String, String> texts =
        Map.of(
            "setInstanceId",
                member
                    .getMetadata()
                    .getOrDefault(ServiceRecord.REGISTERED_ID, member.getInstanceId()),
            "setAppName", member.getServiceId(),
            "setVIPAddressDeser", member.getServiceId(),
            "setSecureVIPAddressDeser", member.getServiceId(),
            "setHostName", member.getHost(),
            "setIPAddr", member.instance().member().address().getAddress().getHostAddress(),
            "setHomePageUrlForDeser", member.getUri() + "/");
    for (Map.Entry<String, String> each : texts.entrySet()) {
      type.getMethod(each.getKey(), String.class).invoke(builder, each.getValue());
    }
    type.getMethod(member.isSecure() ? "setSecurePort" : "setPort", int.class)
        .invoke(builder, member.getPort());
    Class<?> portType = type(INFO + "$PortType");
    for (Object port : portType.getEnumConstants()) {
      type.getMethod("enablePort", portType, boolean.class)
          .invoke(builder, port, port.toString().equals("SECURE") == member.isSecure());
    }
    type.getMethod("setHealthCheckUrlsForDeser", String.class, String.class)
        .invoke(builder, healthUrl(member), null);
    type.getMethod("setMetadata", Map.class).invoke(builder, new HashMap<>(member.getMetadata()));
    return type.getMethod("build").invoke(builder);
  }

  /** Spring Boot Admin reads it in place of the metadata from which it is made here. */
  private static String healthUrl(ServiceInstance member) {
    Map<String, String> metadata = new HashMap<>(member.getMetadata());
    String scheme = metadata.getOrDefault("management.scheme", member.getScheme());
    String host = metadata.getOrDefault("management.address", member.getHost());
    String port = metadata.getOrDefault("management.port", Integer.toString(member.getPort()));
    String base = metadata.getOrDefault("management.context-path", "actuator");
    String path = "/" + base + "/" + metadata.getOrDefault("health.path", "health");
    return scheme + "://" + host + ":" + port + path.replaceAll("/+", "/");
  }

  private static Class<?> type(String name) throws ClassNotFoundException {
    return ClassUtils.forName(name, EarlyEurekaInstance.class.getClassLoader());
  }
}
