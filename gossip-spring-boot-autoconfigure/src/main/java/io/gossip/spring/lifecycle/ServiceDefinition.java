package io.gossip.spring.lifecycle;

import io.gossip.spring.GossipInstanceProperties;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.gossip.spring.diagnostics.InvalidServiceIdException;
import io.gossip.spring.service.ServiceRecord;
import io.gossip.spring.service.ServiceStatus;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * The parts of the application's service that are known before its web server runs. For {@code
 * null}, the web server or the node has the value.
 *
 * @param serviceId name of the service
 * @param instanceId id of this instance
 * @param host host at which it is called
 * @param port port at which it is called
 * @param scheme {@code http} or {@code https}
 * @param weight share of the calls, relative to other instances
 * @param version version that a property names
 * @param buildVersion version in the build information, for a service that has no other
 * @param region region in which it runs
 * @param ports further ports by name
 * @param metadata metadata from the properties
 * @param initialStatus status until the readiness is known
 */
public record ServiceDefinition(
    String serviceId,
    String instanceId,
    @Nullable String host,
    @Nullable Integer port,
    String scheme,
    int weight,
    @Nullable String version,
    @Nullable String buildVersion,
    @Nullable String region,
    Map<String, Integer> ports,
    Map<String, String> metadata,
    ServiceStatus initialStatus) {

  static final String GRPC = "grpc";

  /**
   * The servlet ignores the property for the port. A server that uses it reports its port later.
   */
  private static final boolean HAS_GRPC_SERVLET =
      ClassUtils.isPresent(
          "io.grpc.servlet.jakarta.GrpcServlet", ServiceDefinition.class.getClassLoader());

  private static final String VERSION = "version";
  private static final String GROUP = "gossip.instance.";
  private static final String LONGEST_ADDRESS = "ffff:ffff:ffff:ffff:ffff:ffff:255.255.255.255";

  /**
   * Reads the definition from the properties.
   *
   * @param buildVersion version from the build information, if there is any
   * @throws InvalidGossipPropertyException if a property has an invalid value
   * @throws InvalidServiceIdException if {@code gossip.instance.service-id} is invalid
   */
  public static ServiceDefinition of(
      GossipInstanceProperties properties,
      Environment environment,
      String nodeId,
      @Nullable String buildVersion) {
    String instanceId = properties.instanceId() == null ? nodeId : properties.instanceId();
    check(!instanceId.isBlank(), "instance-id", instanceId, "must not be blank");
    String host = properties.host();
    check(host == null || ServiceRecord.isHost(host), "host", host, "must be a host or an address");
    Integer port = properties.port();
    check(port == null || isPort(port), "port", port, "must be 1 to 65535");
    check(properties.weight() >= 0, "weight", properties.weight(), "must not be negative");
    Map<String, Integer> ports = new TreeMap<>(properties.ports());
    Integer grpc = environment.getProperty("spring.grpc.server.port", Integer.class);
    if (grpc != null
        && grpc > 0
        && !HAS_GRPC_SERVLET
        && environment.getProperty("spring.grpc.server.enabled", Boolean.class, true)) {
      ports.putIfAbsent(GRPC, grpc);
    }
    ports.forEach(
        (name, number) -> check(isPort(number), "ports." + name, number, "must be 1 to 65535"));
    ServiceDefinition definition =
        new ServiceDefinition(
            serviceId(properties, environment),
            instanceId,
            host == null ? WebServerAddress.announced(environment) : host,
            port,
            scheme(properties, environment),
            properties.weight(),
            properties.version(),
            buildVersion,
            properties.region(),
            ports,
            properties.metadata(),
            properties.initialStatus());
    definition.checkRoom(environment, properties.autoMetadata(), Map.of());
    return definition;
  }

  /** Checks that the longest form of this service fits into a node's state. */
  void checkRoom(Environment environment, boolean autoMetadata, Map<String, String> state) {
    Map<String, String> automatic =
        autoMetadata ? ManagementMetadata.of(environment, 65_535, "https") : Map.of();
    StateBudget.check(
        record(LONGEST_ADDRESS, 65_535, ServiceStatus.OUT_OF_SERVICE, automatic), state);
  }

  /** Returns the name of the service, which is valid unless it is the application's own name. */
  private static String serviceId(GossipInstanceProperties properties, Environment environment) {
    String own = properties.serviceId();
    String id =
        own == null ? environment.getProperty("spring.application.name", "application") : own;
    if (ServiceRecord.isServiceId(id)) {
      return id;
    }
    if (!properties.register()) {
      return "application"; // it is never announced
    }
    if (own != null) {
      throw new InvalidServiceIdException(own, GROUP + "service-id");
    }
    return id;
  }

  private static String scheme(GossipInstanceProperties properties, Environment environment) {
    String scheme = properties.scheme();
    if (scheme != null) {
      check(ServiceRecord.isScheme(scheme), "scheme", scheme, "must be http or https");
      return scheme;
    }
    Boolean secure = properties.secure();
    return (secure == null ? isSecure(environment, "server.ssl.") : secure) ? "https" : "http";
  }

  /**
   * Returns whether a management server with its own port uses TLS. Without own settings, it does
   * what the application's web server does.
   */
  static boolean isManagementSecure(Environment environment) {
    String own = "management.server.ssl.";
    boolean hasOwnSettings =
        environment.containsProperty(own + "enabled") || isSecure(environment, own);
    return isSecure(environment, hasOwnSettings ? own : "server.ssl.");
  }

  /**
   * Returns whether a web server with these properties uses TLS, by the same rules as Spring Boot.
   */
  static boolean isSecure(Environment environment, String prefix) {
    return environment.getProperty(prefix + "enabled", Boolean.class, true)
        && (environment.containsProperty(prefix + "bundle")
            || environment.containsProperty(prefix + "key-store")
            || environment.containsProperty(prefix + "certificate"));
  }

  /** Returns the same definition with another instance id. */
  ServiceDefinition withInstanceId(String id) {
    return new ServiceDefinition(
        serviceId,
        id,
        host,
        port,
        scheme,
        weight,
        version,
        buildVersion,
        region,
        ports,
        metadata,
        initialStatus);
  }

  /**
   * Returns the same definition with the actual port of the gRPC server, unless the properties name
   * one.
   */
  ServiceDefinition withGrpcPort(@Nullable Integer grpcPort) {
    if (grpcPort == null || ports.containsKey(GRPC)) {
      return this;
    }
    Map<String, Integer> all = new TreeMap<>(ports);
    all.put(GRPC, grpcPort);
    return new ServiceDefinition(
        serviceId,
        instanceId,
        host,
        port,
        scheme,
        weight,
        version,
        buildVersion,
        region,
        all,
        metadata,
        initialStatus);
  }

  /** Returns the same definition with the name and address that are inherited. */
  ServiceDefinition with(InheritedValues inherited) {
    return new ServiceDefinition(
        inherited.serviceId() == null ? serviceId : inherited.serviceId(),
        instanceId,
        inherited.host() == null ? host : inherited.host(),
        inherited.port() == null ? port : inherited.port(),
        inherited.scheme() == null ? scheme : inherited.scheme(),
        weight,
        version,
        buildVersion,
        region,
        ports,
        metadata,
        initialStatus);
  }

  /** Returns the same instance with the values of {@code newer} that can change while it runs. */
  ServiceDefinition refreshed(ServiceDefinition newer) {
    return new ServiceDefinition(
        serviceId,
        instanceId,
        host,
        port,
        scheme,
        newer.weight,
        newer.version,
        buildVersion,
        newer.region,
        newer.ports,
        newer.metadata,
        initialStatus);
  }

  /** Returns the service to announce, with the values that only the running application knows. */
  ServiceRecord record(
      String nodeHost, int webPort, ServiceStatus status, Map<String, String> known) {
    Map<String, String> all = new TreeMap<>(known);
    all.putAll(metadata);
    if (StringUtils.hasLength(version) && all.containsKey(ServiceRecord.REGISTERED_IN)) {
      all.put(VERSION, version); // callers of such a member do not add it
    }
    return new ServiceRecord(
        serviceId,
        instanceId,
        host == null ? nodeHost : host,
        port == null ? webPort : port,
        scheme,
        status,
        weight,
        version == null ? all.getOrDefault(VERSION, buildVersion) : version,
        region,
        ports,
        all);
  }

  private static boolean isPort(int port) {
    return port >= 1 && port <= 65_535;
  }

  private static void check(boolean holds, String name, @Nullable Object value, String rule) {
    if (!holds) {
      throw new InvalidGossipPropertyException(GROUP + name, String.valueOf(value), rule);
    }
  }
}
