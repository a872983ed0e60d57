package io.gossip.spring.otherregistry.registration;

import io.gossip.membership.AddressText;
import io.gossip.spring.lifecycle.InheritedValues;
import io.gossip.spring.lifecycle.LocalService;
import io.gossip.spring.service.ConsulTags;
import io.gossip.spring.service.ServiceRecord;
import io.gossip.spring.service.StatusCause;
import io.gossip.spring.support.tasks.Background;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.core.env.Environment;

/**
 * Gives the application's service the name, address and metadata that it has in another registry,
 * so that callers see the same with and without the starter. Properties below {@code gossip} have
 * priority. Metadata are followed while the application runs. Warns once about all that would be
 * lost without the other registry's client. Thread-safe.
 */
public final class Inheritance {

  private static final Logger log = LoggerFactory.getLogger(Inheritance.class);

  private static final String GROUP = "gossip.instance.";

  /** Metadata that clients add by themselves, and that is not needed without them. */
  private static final Set<String> AUTOMATIC =
      Set.of(
          "management.port",
          "jmx.port",
          "secure",
          ServiceRecord.REGISTERED_IN,
          ServiceRecord.REGISTERED_HOST,
          ServiceRecord.REGISTERED_ID,
          ServiceRecord.REGISTERED_TAGS);

  private static final String CONSUL_TAGS = "service.tags";

  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final LocalService service;
  private final RegistrySettings settings;
  private final Environment environment;
  private final EurekaServerView eureka;
  private final Background background = new Background("gossip-registry-metadata");
  private List<Registration> followed = List.of();
  private Map<String, String> takenMetadata = Map.of();
  private boolean hasWarned;
  private List<String> tooLarge = List.of();

  /** Creates it without changing the service. */
  public Inheritance(
      LocalService service,
      RegistrySettings settings,
      Environment environment,
      EurekaServerView eureka) {
    this.eureka = eureka;
    this.service = service;
    this.settings = settings;
    this.environment = environment;
  }

  /**
   * Takes the values of the first of these registrations, and the addresses of all.
   *
   * @param followsHealth whether a health check of the other client decides the status
   */
  synchronized void take(List<Registration> registrations, boolean followsHealth) {
    List<String> replacements = new ArrayList<>(settings.replacements());
    String refusal = service.isOffered() ? whyNotOffered(registrations) : null;
    if (refusal != null) {
      service.endOffer();
      RegistrySettings.logNoService(refusal);
      replacements = List.of(GROUP + "register=false");
    } else if (service.isOffered() && !registrations.isEmpty()) {
      followed = registrations;
      InheritedValues values = inherit(currentMetadata(registrations.get(0)));
      if (values.serviceId() != null) {
        replacements.removeIf(each -> each.startsWith(GROUP + "service-id="));
      }
      replacements.addAll(replacements(values));
      if (background.start()) {
        background.repeat(this::followMetadata, PAUSE, PAUSE);
      }
      if (followsHealth) {
        replacements.add("gossip.status.health-group");
      }
    }
    if (!hasWarned && !replacements.isEmpty()) {
      hasWarned = true;
      log.warn(
          "The cluster uses settings of another registry's client, which are lost when that client"
              + " is switched off. Before that, set {}",
          replacements.stream().map(StatusCause::plain).collect(Collectors.joining(", ")));
    }
  }

  /** Returns a cause that the properties have not shown, because code has configured a client. */
  private @Nullable String whyNotOffered(List<Registration> registrations) {
    if (!registrations.isEmpty() && !settings.isSet(GROUP + "register")) {
      ServiceRecord own = service.recordWithoutInherited();
      String name = RegisteredName.of(registrations.get(0), own.serviceId());
      if (isOtherName(name, own) && !ServiceRecord.isServiceId(name)) {
        return RegistrySettings.isNoHostName(name);
      }
    }
    return settings.whyCodeDoesNotRegister();
  }

  /** Keeps the values that were taken last. */
  void stop() {
    background.stop();
  }

  /** No client publishes an event when its metadata change. */
  private synchronized void followMetadata() {
    try {
      Map<String, String> now = currentMetadata(followed.get(0));
      if (!now.equals(takenMetadata)) {
        inherit(now);
      }
    } catch (RuntimeException e) {
      log.debug("Could not read the metadata in another registry; the last ones stay in use", e);
    }
  }

  private Map<String, String> currentMetadata(Registration other) {
    Map<String, String> metadata =
        new HashMap<>(Objects.requireNonNullElse(other.getMetadata(), Map.of()));
    EurekaInstance instance = EurekaInstance.of(other);
    if (instance != null) {
      metadata.putAll(eureka.metadata(instance));
    }
    return metadata;
  }

  private InheritedValues inherit(Map<String, String> metadata) {
    InheritedValues values = values(followed, metadata, service.recordWithoutInherited());
    warnIfTooLarge(service.inherit(values));
    takenMetadata = metadata;
    return values;
  }

  private InheritedValues values(
      List<Registration> registrations, Map<String, String> allMetadata, ServiceRecord own) {
    Registration first = registrations.get(0);
    Integer port = port(first, own);
    String scheme = scheme(first, own, port != null);
    Map<String, String> metadata = metadata(allMetadata, own);
    String there = RegisteredName.of(first, own.serviceId());
    String name = isOtherName(there, own) && ServiceRecord.isServiceId(there) ? there : null;
    String registry = settings.registeredIn();
    if (registry != null && (name != null || there.equals(own.serviceId()))) {
      metadata.put(ServiceRecord.REGISTERED_IN, registry);
    }
    List<String> addresses = new ArrayList<>();
    for (Registration each : registrations) {
      String listed = host(each);
      if (listed != null && each.getPort() > 0) {
        addresses.add(AddressText.of(listed, settings.port(each.getPort())));
      }
    }
    String id = id(first);
    if (id != null) {
      metadata.put(ServiceRecord.REGISTERED_ID, id);
    }
    List<?> tags = tags(first);
    if (!tags.isEmpty()) {
      metadata.put(ServiceRecord.REGISTERED_TAGS, ConsulTags.join(tags));
    }
    String host = otherHost(first, own);
    boolean isSecure = "https".equals(scheme == null ? own.scheme() : scheme);
    // With HTTPS all callers need even a detected host, because the certificate may name it.
    if (host != null && isDetected(host) && !isSecure) {
      metadata.put(ServiceRecord.REGISTERED_HOST, host);
      host = null;
    }
    return new InheritedValues(name, host, port, scheme, metadata, addresses);
  }

  /** Returns the id that callers see in the registry; {@code null} if that is not known. */
  private static @Nullable String id(Registration other) {
    EurekaInstance instance = EurekaInstance.of(other);
    if (instance != null) {
      return instance.id();
    }
    return isConsuls(other) ? other.getInstanceId() : null;
  }

  private static boolean isConsuls(Registration other) {
    return other.getClass().getName().contains("Consul");
  }

  /** Returns the tags of Consul's registration, without depending on its class. */
  private static List<?> tags(Registration other) {
    if (!isConsuls(other)) {
      return List.of();
    }
    BeanWrapper bean = new BeanWrapperImpl(other);
    return bean.isReadableProperty(CONSUL_TAGS)
            && bean.getPropertyValue(CONSUL_TAGS) instanceof List<?> tags
        ? tags
        : List.of();
  }

  /** Returns whether the name in the other registry differs, and no property has priority. */
  private boolean isOtherName(String name, ServiceRecord own) {
    return !name.equals(own.serviceId()) && !settings.isSet(GROUP + "service-id");
  }

  /** Returns the host in the other registry, if it differs and no property has priority. */
  private @Nullable String otherHost(Registration other, ServiceRecord own) {
    String host = host(other);
    boolean counts = host != null && ServiceRecord.isHost(host) && !settings.isSet(GROUP + "host");
    return counts && !own.host().equals(host) ? host : null;
  }

  /**
   * Returns whether the client has found this host by itself. It is this machine anyway, and
   * callers that have left the registry may be unable to resolve it.
   */
  private boolean isDetected(String host) {
    return (host.equals(environment.getProperty("spring.cloud.client.hostname"))
            || host.equals(environment.getProperty("spring.cloud.client.ip-address")))
        && !settings.isConfiguredHost(host);
  }

  /** Returns {@code null} if the registry fills the host in, as Consul's agent can. */
  private static @Nullable String host(Registration other) {
    String host = other.getHost();
    return host == null || host.isBlank() ? null : host.replaceAll("^\\[|]$", "");
  }

  /** Returns the port to inherit. Eureka names {@code server.port} even without a web server. */
  private @Nullable Integer port(Registration other, ServiceRecord own) {
    int port = settings.port(other.getPort());
    boolean isChosen =
        port > 0
            && port <= 65_535
            && port != own.port()
            && port != environment.getProperty("server.port", Integer.class, 8080);
    return isChosen && !settings.isSet(GROUP + "port") ? port : null;
  }

  /** Returns the scheme to inherit. Clients say HTTP unless told, also for a server with TLS. */
  private @Nullable String scheme(Registration other, ServiceRecord own, boolean isOtherPort) {
    String scheme = other.isSecure() ? "https" : "http";
    boolean isSet = settings.isSet(GROUP + "scheme") || settings.isSet(GROUP + "secure");
    return (other.isSecure() || isOtherPort) && !isSet && !scheme.equals(own.scheme())
        ? scheme
        : null;
  }

  private Map<String, String> metadata(Map<String, String> all, ServiceRecord own) {
    Map<String, String> metadata = new TreeMap<>();
    all.forEach((key, value) -> {
      if (value != null && !value.isEmpty() && !value.equals(own.metadata().get(key))) {
        metadata.put(key, value);
      }
    });
    Binder.get(environment)
        .bind(GROUP + "metadata", Bindable.mapOf(String.class, String.class))
        .ifBound(set -> metadata.keySet().removeAll(set.keySet()));
    for (String key : List.of("region", "version")) {
      if (settings.isSet(GROUP + key)) {
        metadata.remove(key);
      }
    }
    metadata.putAll(settings.impliedMetadata());
    metadata.remove("instance_status"); // ZooKeeper's; the member has a status of its own
    metadata.remove(SeedMetadata.ENTRY);
    metadata.remove(SeedMetadata.CLUSTER);
    metadata.remove(ServiceRecord.REGISTERED_AT);
    metadata.remove(ServiceRecord.REGISTERED_HOST);
    return metadata;
  }

  /** Leaves out the values of metadata, because they may be passwords. */
  private List<String> replacements(InheritedValues values) {
    Map<String, @Nullable Object> fields = new TreeMap<>();
    fields.put("host", values.host());
    fields.put("port", values.port());
    fields.put("scheme", values.scheme());
    fields.put("service-id", values.serviceId());
    List<String> properties = new ArrayList<>();
    fields.forEach((name, value) -> {
      if (value != null) {
        properties.add(GROUP + name + "=" + value);
      }
    });
    Map<String, String> implied = settings.impliedMetadata();
    values.metadata().keySet().stream()
        .filter(key -> !AUTOMATIC.contains(key) && !implied.containsKey(key))
        .sorted()
        .forEach(key -> properties.add(GROUP + "metadata." + key));
    return properties;
  }

  private void warnIfTooLarge(List<String> keys) {
    if (!keys.isEmpty() && !keys.equals(tooLarge)) {
      log.warn(
          "A member has no room for the metadata {} that this application has in another registry,"
              + " so callers with the starter do not see them. Shorten or remove metadata there",
          keys.stream().map(StatusCause::plain).toList());
    }
    tooLarge = keys;
  }
}
