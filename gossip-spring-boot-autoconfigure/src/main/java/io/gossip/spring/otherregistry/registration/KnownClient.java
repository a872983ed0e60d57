package io.gossip.spring.otherregistry.registration;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;

/**
 * The clients of other registries whose properties are read. Spring Cloud's {@code Registration}
 * tells address and metadata of any client, but not whether it registers, and only after the node
 * has been created.
 */
enum KnownClient {
  EUREKA("eurekaServiceRegistry", "eureka.instance.") {
    @Override
    RegisterSwitch registerSwitch() {
      return new RegisterSwitch(
          "com.netflix.discovery.EurekaClientConfig", "shouldRegisterWithEureka");
    }

    @Override
    List<String> registerProperties() {
      return List.of("eureka.client.register-with-eureka");
    }

    // Callers look up the virtual host names, not {@code appname}.
    @Override
    String serviceName(Binder properties, String application) {
      List<String> names =
          properties
              .bind(prefix + "virtual-host-name", Bindable.listOf(String.class))
              .orElse(List.of());
      return names.isEmpty() || names.stream().anyMatch(application::equalsIgnoreCase)
          ? application
          : names.get(0);
    }

    @Override
    @Nullable String zone(Binder properties) {
      return map(properties, "metadata-map").get("zone");
    }
  },

  CONSUL("consulServiceRegistry", "spring.cloud.consul.discovery.") {
    @Override
    RegisterSwitch registerSwitch() {
      return new RegisterSwitch(
          "org.springframework.cloud.consul.discovery.ConsulDiscoveryProperties", "isRegister");
    }

    @Override
    List<String> registerProperties() {
      return List.of(
          prefix + "register",
          prefix + "lifecycle.enabled",
          "spring.cloud.consul.service-registry.enabled",
          "spring.cloud.consul.service-registry.auto-registration.enabled",
          "spring.cloud.service-registry.enabled");
    }

    @Override
    String serviceName(Binder properties, String application) {
      String name = text(properties, "service-name");
      return (name == null ? application : name).replaceAll("[^\\p{L}\\p{Nd}]+", "-");
    }

    @Override
    @Nullable String zone(Binder properties) {
      String zone = text(properties, "instance-zone");
      return zone == null ? super.zone(properties) : zone;
    }

    @Override
    @Nullable String filterProperty(Binder properties) {
      if (text(properties, "default-query-tag") != null) {
        return prefix + "default-query-tag";
      }
      for (String name : List.of("server-list-query-tags", "datacenters")) {
        if (!map(properties, name).isEmpty()) {
          return prefix + name;
        }
      }
      return null;
    }

    @Override
    @Nullable String healthFilterProperty(Binder properties) {
      return flag(properties, "query-passing", false) ? prefix + "query-passing" : null;
    }
  },

  ZOOKEEPER("zookeeperServiceRegistry", "spring.cloud.zookeeper.discovery.") {
    @Override
    RegisterSwitch registerSwitch() {
      return new RegisterSwitch(
          "org.springframework.cloud.zookeeper.discovery.ZookeeperDiscoveryProperties",
          "isRegister");
    }

    @Override
    int port(Binder properties, int registered) {
      return properties.bind(prefix + "instance-ssl-port", Integer.class).orElse(registered);
    }

    @Override
    @Nullable String filterProperty(Binder properties) {
      if (text(properties, "root") != null) {
        return prefix + "root";
      }
      String aliases = "spring.cloud.zookeeper.dependencies";
      return properties.bind(aliases, Bindable.mapOf(String.class, Object.class)).isBound()
          ? aliases
          : null;
    }
  },

  NACOS("nacosServiceRegistry", "spring.cloud.nacos.discovery.") {
    @Override
    RegisterSwitch registerSwitch() {
      return new RegisterSwitch(
          "com.alibaba.cloud.nacos.NacosDiscoveryProperties", "isRegisterEnabled");
    }

    @Override
    List<String> registerProperties() {
      return List.of(prefix + "register-enabled");
    }

    @Override
    String serviceName(Binder properties, String application) {
      String name = text(properties, "service");
      return name == null ? application : name;
    }

    @Override
    @Nullable String filterProperty(Binder properties) {
      for (String name : List.of("namespace", "group")) {
        if (text(properties, name) != null) {
          return prefix + name;
        }
      }
      return null;
    }

    // The default namespace and group are a part as well.
    @Override
    boolean wantsPart(Binder properties) {
      return true;
    }
  };

  /** The properties with which one of the clients is given a host. */
  private static final List<String> HOSTS =
      List.of("hostname", "ip-address", "instance-host", "instance-ip-address", "ip");

  /** Name of the client's {@code ServiceRegistry}, which exists only if the client is enabled. */
  final String bean;

  final String prefix;

  KnownClient(String bean, String prefix) {
    this.bean = bean;
    this.prefix = prefix;
  }

  /** Returns the properties of which one is {@code false} if the client only looks others up. */
  List<String> registerProperties() {
    return List.of(prefix + "register");
  }

  /** Returns the first of these that is {@code false}, if any. */
  final @Nullable String whyNotRegistered(Binder properties) {
    return registerProperties().stream()
        .filter(each -> !properties.bind(each, Boolean.class).orElse(true))
        .findFirst()
        .orElse(null);
  }

  final boolean registers(Binder properties) {
    return whyNotRegistered(properties) == null;
  }

  /** Returns what tells whether the client registers, also if code has changed its settings. */
  abstract RegisterSwitch registerSwitch();

  /** Some of these properties remove the client's {@code ServiceRegistry}. */
  final boolean isEnabled(BeanFactory beans, Binder properties) {
    return beans.containsBean(bean) || (looksUp(beans) && !registers(properties));
  }

  /** Returns the name by which the registry's callers call the application. */
  String serviceName(Binder properties, String application) {
    return application;
  }

  /** Returns the port that the registry's callers use for a registration with this port. */
  int port(Binder properties, int registered) {
    return registered;
  }

  @Nullable String zone(Binder properties) {
    return map(properties, "metadata").get("zone");
  }

  /** Returns a property that is set and hides instances of a service from this caller. */
  @Nullable String filterProperty(Binder properties) {
    return null;
  }

  /** Returns a property that is set and hides instances whose health check fails. */
  @Nullable String healthFilterProperty(Binder properties) {
    return null;
  }

  /** Returns whether a service may have healthy instances that this caller must not call. */
  boolean wantsPart(Binder properties) {
    return filterProperty(properties) != null;
  }

  /** Returns whether the application looks services up through this client. */
  final boolean looksUp(BeanFactory beans) {
    return beans.containsBean(id() + "DiscoveryClient")
        || beans.containsBean(id() + "ReactiveDiscoveryClient");
  }

  /** Returns whether the registry answers each caller differently. */
  final boolean selects() {
    return this != EUREKA;
  }

  /**
   * Returns the value of {@code registered-in}, with which the names of the client's beans begin.
   */
  final String id() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns whether a property gives the client this host. */
  boolean names(Binder properties, String host) {
    return HOSTS.stream().anyMatch(name -> host.equals(text(properties, name)));
  }

  final @Nullable String text(Binder properties, String name) {
    String value = properties.bind(prefix + name, String.class).orElse("");
    return value.isBlank() ? null : value.strip();
  }

  final boolean flag(Binder properties, String name, boolean unlessSet) {
    return properties.bind(prefix + name, Boolean.class).orElse(unlessSet);
  }

  final Map<String, String> map(Binder properties, String name) {
    return properties
        .bind(prefix + name, Bindable.mapOf(String.class, String.class))
        .orElse(Map.of());
  }
}
