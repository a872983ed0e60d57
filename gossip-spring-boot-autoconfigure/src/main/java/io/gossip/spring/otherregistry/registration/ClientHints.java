package io.gossip.spring.otherregistry.registration;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;

/** Keeps the getters in a native image with which the clients of other registries are read. */
public final class ClientHints implements RuntimeHintsRegistrar {

  @Override
  public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
    for (String type :
        List.of(
            "com.alibaba.cloud.nacos.NacosDiscoveryProperties",
            "org.springframework.cloud.consul.discovery.ConsulDiscoveryProperties",
            "org.springframework.cloud.consul.serviceregistry.ConsulRegistration",
            "org.springframework.cloud.zookeeper.discovery.ZookeeperDiscoveryProperties")) {
      hints.reflection().registerTypeIfPresent(loader, type, MemberCategory.INVOKE_PUBLIC_METHODS);
    }
  }
}
