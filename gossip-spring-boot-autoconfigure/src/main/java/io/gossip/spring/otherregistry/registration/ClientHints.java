package io.gossip.spring.otherregistry.registration;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;

/** Keeps the members in a native image through which the clients of other registries are used. */
public final class ClientHints implements RuntimeHintsRegistrar {

  private static final String CLOUD = "org.springframework.cloud.";

  private static final List<String> TYPES =
      List.of(
          "com.alibaba.cloud.nacos.NacosDiscoveryProperties",
          "com.netflix.appinfo.ApplicationInfoManager",
          "com.netflix.appinfo.HealthCheckHandler",
          "com.netflix.appinfo.InstanceInfo",
          "com.netflix.appinfo.InstanceInfo$Builder",
          "com.netflix.appinfo.InstanceInfo$PortType",
          "com.netflix.discovery.DiscoveryClient",
          "com.netflix.discovery.EurekaClientConfig",
          "com.netflix.discovery.shared.Application",
          CLOUD + "consul.discovery.ConsulDiscoveryProperties",
          CLOUD + "consul.discovery.ConsulServiceInstance",
          CLOUD + "consul.model.http.agent.NewService",
          CLOUD + "consul.model.http.health.HealthService",
          CLOUD + "consul.model.http.health.HealthService$Node",
          CLOUD + "consul.model.http.health.HealthService$Service",
          CLOUD + "consul.serviceregistry.ConsulRegistration",
          CLOUD + "netflix.eureka.CloudEurekaClient",
          CLOUD + "netflix.eureka.EurekaClientConfigBean",
          CLOUD + "netflix.eureka.EurekaInstanceConfigBean",
          CLOUD + "netflix.eureka.EurekaServiceInstance",
          EurekaInstance.REGISTRATION,
          CLOUD + "zookeeper.discovery.ZookeeperDiscoveryProperties");

  @Override
  public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
    for (String type : TYPES) {
      hints
          .reflection()
          .registerTypeIfPresent(
              loader,
              type,
              MemberCategory.INVOKE_PUBLIC_CONSTRUCTORS,
              MemberCategory.INVOKE_PUBLIC_METHODS);
    }
    hints
        .reflection()
        .registerTypeIfPresent(
            loader, "com.netflix.discovery.DiscoveryClient", MemberCategory.ACCESS_DECLARED_FIELDS)
        .registerTypeIfPresent(
            loader, CLOUD + "context.scope.GenericScope", MemberCategory.INVOKE_DECLARED_METHODS);
  }
}
