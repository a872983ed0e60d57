package io.gossip.spring.lifecycle;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

/**
 * Metadata that say where an instance's management endpoints are, under the keys that Spring Boot
 * Admin reads. There are none for the default place: the application's port, below {@code
 * /actuator}. A Config Server with a prefix also says that, under the key that its clients read.
 */
final class ManagementMetadata {

  private static final String DEFAULT_PATH = "/actuator";

  /**
   * Matches the address of a server that listens on all addresses. Such an address cannot be
   * called.
   */
  private static final Pattern WILDCARD = Pattern.compile("\\[?(::ffff:)?[0.:]+]?");

  private ManagementMetadata() {}

  /** Returns the metadata of an application with its own web server. */
  static Map<String, String> of(Environment environment, @Nullable Integer port, String scheme) {
    return of(environment, port, scheme, null);
  }

  /**
   * Returns the metadata.
   *
   * @param port port of the management server; {@code null} if it has no port of its own
   * @param scheme scheme of the application's port
   * @param containerPath context path in a servlet container; {@code null} outside of one
   */
  static Map<String, String> of(
      Environment environment,
      @Nullable Integer port,
      String scheme,
      @Nullable String containerPath) {
    Map<String, String> metadata = new TreeMap<>();
    if (port != null) {
      metadata.put("management.port", port.toString());
      String own = ServiceDefinition.isManagementSecure(environment) ? "https" : "http";
      if (own.equals("https") || scheme.equals("https")) {
        metadata.put("management.scheme", own);
      }
      String address = environment.getProperty("management.server.address", "").strip();
      if (!WILDCARD.matcher(address).matches()) {
        copy(environment, "management.server.address", metadata, "management.address");
      }
    }
    String path = parent(environment, port != null, containerPath) + path(environment);
    if (!path.equals(DEFAULT_PATH)) {
      metadata.put("management.context-path", path.isEmpty() ? "/" : path);
    }
    copy(environment, "management.endpoints.web.path-mapping.health", metadata, "health.path");
    String meters = environment.getProperty("management.endpoints.web.path-mapping.prometheus", "");
    if (!meters.isBlank()) {
      metadata.put("prometheus.path", withoutSlash(path) + "/" + meters.replaceFirst("^/", ""));
    }
    copy(environment, "spring.cloud.config.server.prefix", metadata, "configPath");
    return metadata;
  }

  private static String parent(
      Environment environment, boolean ownServer, @Nullable String containerPath) {
    if (ownServer) {
      return environment.getProperty("management.server.base-path", "");
    }
    String context =
        containerPath == null
            ? environment.getProperty("server.servlet.context-path", "")
            : containerPath;
    String servlet = context + withoutSlash(environment.getProperty("spring.mvc.servlet.path", ""));
    return servlet.isEmpty() ? environment.getProperty("spring.webflux.base-path", "") : servlet;
  }

  private static String path(Environment environment) {
    String path = environment.getProperty("management.endpoints.web.base-path", DEFAULT_PATH);
    return path.equals("/") ? "" : path;
  }

  private static String withoutSlash(String path) {
    return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
  }

  private static void copy(
      Environment environment, String property, Map<String, String> metadata, String key) {
    String value = environment.getProperty(property);
    if (value != null && !value.isBlank()) {
      metadata.put(key, value);
    }
  }
}
