package io.gossip.spring.prometheus;

import io.gossip.membership.AddressText;
import io.gossip.spring.service.ServiceRecord;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * The place at which Prometheus reads the meters of an instance.
 *
 * @param address {@code host:port}
 */
record MetricsUrl(String scheme, String address, String path) {

  private static final Pattern PORT = Pattern.compile("[1-9][0-9]{0,4}");
  private static final Pattern LOOPBACK = Pattern.compile("localhost|127\\.[0-9.]+|::1");
  private static final Pattern SLASHES = Pattern.compile("//+");

  /**
   * Reads the place from the metadata of a service. An invalid entry counts as missing.
   *
   * @return {@code null} if the service has no port
   */
  static @Nullable MetricsUrl of(ServiceRecord service) {
    int port = port(service, "prometheus.port", port(service, "management.port", service.port()));
    if (port == 0) {
      return null;
    }
    String scheme = service.metadata().getOrDefault("management.scheme", "");
    return new MetricsUrl(
        ServiceRecord.isScheme(scheme) ? scheme : service.scheme(),
        AddressText.of(host(service), port),
        path(service.metadata()));
  }

  private static int port(ServiceRecord service, String key, int otherwise) {
    String text = service.metadata().get(key);
    int port = text != null && PORT.matcher(text).matches() ? Integer.parseInt(text) : otherwise;
    return port <= 65_535 ? port : otherwise;
  }

  /** At a loopback address, Prometheus would take a process on its own host for all instances. */
  private static String host(ServiceRecord service) {
    String announced = service.metadata().get("management.address");
    if (announced == null) {
      return service.host();
    }
    String host = StringUtils.deleteAny(announced, "[]");
    boolean isUsable =
        ServiceRecord.isHost(host) && (!isLoopback(host) || isLoopback(service.host()));
    return isUsable ? host : service.host();
  }

  private static boolean isLoopback(String host) {
    return LOOPBACK.matcher(host).matches();
  }

  private static String path(Map<String, String> metadata) {
    String path = metadata.get("prometheus.path");
    if (path == null || path.isBlank()) {
      path = metadata.getOrDefault("management.context-path", "/actuator") + "/prometheus";
    }
    return SLASHES.matcher("/" + path).replaceAll("/");
  }
}
