package io.gossip.spring.otherregistry.registration;

import io.gossip.membership.Member;
import io.gossip.spring.GossipInstanceProperties;
import io.gossip.spring.lifecycle.InstanceDefaults;
import io.gossip.spring.service.ServiceRecord;
import io.gossip.spring.service.StatusCause;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * The defaults that come from the properties of other registries' clients: whether the application
 * is registered, under which name, and in which zone. Properties below {@code gossip} have
 * priority. Needs no class of Spring Cloud.
 */
public final class RegistrySettings implements InstanceDefaults, InitializingBean {

  private static final Logger log = LoggerFactory.getLogger(RegistrySettings.class);

  private static final String DISCOVERY = "spring.cloud.discovery.enabled";

  private static final List<String> SWITCHES =
      List.of(
          "eureka.client.enabled",
          "spring.cloud.consul.enabled",
          "spring.cloud.consul.discovery.enabled",
          "spring.cloud.zookeeper.enabled",
          "spring.cloud.zookeeper.discovery.enabled",
          "spring.cloud.nacos.discovery.enabled");

  private final List<KnownClient> clients;
  private final @Nullable KnownClient selecting;
  private final BeanFactory beans;
  private final Environment environment;

  /** Reads the properties of the clients that are enabled among these beans. */
  public RegistrySettings(BeanFactory beans, Environment environment) {
    this.clients =
        Arrays.stream(KnownClient.values())
            .filter(each -> each.isEnabled(beans, Binder.get(environment)))
            .toList();
    this.selecting =
        Arrays.stream(KnownClient.values())
            .filter(each -> each.selects() && each.looksUp(beans))
            .findFirst()
            .orElse(null);
    this.beans = beans;
    this.environment = environment;
  }

  @Override
  public void afterPropertiesSet() {
    String cause = whyNotRegistered();
    if (cause != null) {
      logNoService(cause);
    }
    warnIfOnlyOtherRegistryIsOff();
    String filter = first(client -> client.filterProperty(properties()));
    if (filter != null) {
      boolean merges = properties().bind("gossip.discovery.merge", Boolean.class).orElse(true);
      log.atLevel(isSet("gossip.cluster-name") ? Level.INFO : Level.WARN)
          .log(
              "{} does not select among members of the cluster{}: this application calls all of"
                  + " them that have the name of a service. Those that it must not call need"
                  + " another gossip.instance.service-id, or a cluster of their own",
              filter,
              merges ? " that have left that registry" : "");
    }
    String healthFilter = first(client -> client.healthFilterProperty(properties()));
    if (healthFilter != null) {
      log.atLevel(isSet("gossip.status.health-group") ? Level.INFO : Level.WARN)
          .log(
              "{} keeps calls away from an unhealthy instance only while caller and instance use that"
                  + " registry. Before either leaves it, set gossip.status.health-group in the services"
                  + " that this application calls",
              healthFilter);
    }
  }

  static void logNoService(String cause) {
    log.info(
        "This application offers no service in the cluster, because {}. To offer one, set"
            + " gossip.instance.register=true",
        cause);
  }

  /** Developers switch the client off to get no calls, but so do teams that leave the registry. */
  private void warnIfOnlyOtherRegistryIsOff() {
    Binder properties = properties();
    boolean joins =
        !properties.bind("gossip.seeds", Bindable.listOf(String.class)).orElse(List.of()).isEmpty()
            || properties.bind("gossip.seed-table.enabled", Boolean.class).orElse(false);
    if (joins && clients.isEmpty() && !isSet("gossip.instance.register")) {
      SWITCHES.stream()
          .filter(each -> properties.bind(each, String.class).orElse("").equalsIgnoreCase("false"))
          .findFirst()
          .ifPresent(each ->
              log.warn(
                  "{}=false keeps this application out of that registry, but it gets calls through the cluster."
                      + " To keep it out there too, set gossip.instance.register=false; to end this warning, set it to true",
                  each));
    }
  }

  /** Returns the registry that selects instances for this application, if any. */
  public @Nullable String selectingRegistry() {
    return selecting == null ? null : selecting.id();
  }

  /** Returns whether this application asks that registry for a part, such as a tag. */
  public boolean wantsPartOfServices() {
    return selecting != null && selecting.wantsPart(properties());
  }

  /** Returns the registry in which this application is registered, if any. */
  @Nullable String registeredIn() {
    return first(client -> registers(client) ? client.id() : null);
  }

  /** Returns why no client registers, although its properties would let it. Creates beans. */
  @Nullable String whyCodeDoesNotRegister() {
    return clients.isEmpty() || isSet("gossip.instance.register") || registeredIn() != null
        ? null
        : "its code has switched off the registration in " + clients.get(0).id();
  }

  /** Returns these properties with the inherited values in place of those that are not set. */
  @Override
  public GossipInstanceProperties applyTo(GossipInstanceProperties own) {
    String name = serviceId();
    String zone = zone();
    return new GossipInstanceProperties(
        own.register() && whyNotRegistered() == null,
        name != null && ServiceRecord.isServiceId(name) ? name : own.serviceId(),
        own.instanceId(),
        own.host(),
        own.port(),
        own.scheme(),
        own.secure(),
        own.ports(),
        zone == null ? own.zone() : zone,
        own.region(),
        own.weight(),
        own.version(),
        own.lane(),
        own.metadata(),
        own.autoMetadata(),
        own.initialStatus());
  }

  /** Returns the properties to set so that nothing of this depends on the other clients. */
  List<String> replacements() {
    List<String> properties = new ArrayList<>();
    String name = serviceId();
    String zone = zone();
    if (whyNotRegistered() != null) {
      return List.of("gossip.instance.register=false");
    }
    if (name != null && ServiceRecord.isServiceId(name)) {
      properties.add("gossip.instance.service-id=" + name);
    }
    if (zone != null) {
      properties.add("gossip.instance.zone=" + zone);
    }
    return List.copyOf(properties);
  }

  /**
   * Returns whether the client with this {@code ServiceRegistry} bean registers, as far as known.
   */
  boolean registers(String bean) {
    return clients.stream().noneMatch(each -> each.bean.equals(bean) && !registers(each));
  }

  private boolean registers(KnownClient client) {
    return client.registers(properties()) && !client.registerSwitch().isOff(beans);
  }

  /** Returns whether a property of a client names this host. */
  boolean isConfiguredHost(String host) {
    return clients.stream().anyMatch(client -> client.names(properties(), host));
  }

  /** Returns the port that callers use for a registration with this port. */
  int port(int registered) {
    return clients.isEmpty() ? registered : clients.get(0).port(properties(), registered);
  }

  /**
   * Returns the metadata that stand for other properties. Callers add no zone and no default weight
   * to a member that is in another registry.
   */
  Map<String, String> impliedMetadata() {
    Map<String, String> metadata = new HashMap<>();
    String zone = properties().bind("gossip.instance.zone", String.class).orElse(zone());
    if (StringUtils.hasLength(zone)) {
      metadata.put("zone", zone);
    }
    if (isSet("gossip.instance.weight")) {
      metadata.put("weight", "1"); // callers replace it if the service has another
    }
    return metadata;
  }

  boolean isSet(String property) {
    return properties().bind(property, String.class).isBound();
  }

  private @Nullable String whyNotRegistered() {
    if (isSet("gossip.instance.register")) {
      return null;
    }
    if (clients.isEmpty()) {
      return isHiddenFromEureka() ? DISCOVERY + " is false" : null;
    }
    if (clients.stream().noneMatch(client -> client.registers(properties()))) {
      return clients.get(0).whyNotRegistered(properties()) + " is false";
    }
    String name = serviceId();
    // Under its own name it would get calls that the other registry keeps away from it.
    return name == null || ServiceRecord.isServiceId(name) ? null : isNoHostName(name);
  }

  static String isNoHostName(String name) {
    return "its name in the other registry, '" + StatusCause.plain(name) + "', is not a host name";
  }

  /** Eureka's client does not register without discovery, whereas the starter alone does. */
  private boolean isHiddenFromEureka() {
    return !properties().bind(DISCOVERY, Boolean.class).orElse(true)
        && properties().bind("eureka.client.enabled", Boolean.class).orElse(true)
        && ClassUtils.isPresent(EurekaInstance.REGISTRATION, null);
  }

  /** Returns the inherited name; {@code null} if it is that of the application, or one is set. */
  private @Nullable String serviceId() {
    if (clients.isEmpty() || isSet("gossip.instance.service-id")) {
      return null;
    }
    String application = application();
    String name = first(client -> client.serviceName(properties(), application));
    return application.equalsIgnoreCase(name) ? null : name;
  }

  private String application() {
    return environment.getProperty("spring.application.name", "application");
  }

  /** Returns the inherited zone. One that a member cannot have stays among the metadata. */
  private @Nullable String zone() {
    String zone = first(client -> client.zone(properties()));
    return zone == null
            || zone.isBlank()
            || !StatusCause.plain(zone).equals(zone)
            || zone.getBytes(StandardCharsets.UTF_8).length > Member.MAX_ZONE_BYTES
            || isSet("gossip.instance.zone")
            || isSet("gossip.instance.metadata.zone")
        ? null
        : zone;
  }

  private @Nullable String first(Function<KnownClient, @Nullable String> value) {
    return clients.stream().map(value).filter(Objects::nonNull).findFirst().orElse(null);
  }

  private Binder properties() {
    return Binder.get(environment);
  }
}
