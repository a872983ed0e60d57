package io.gossip.spring.service;

import io.gossip.membership.AddressText;
import java.util.regex.Pattern;
import org.springframework.util.StringUtils;

/**
 * The place at which an instance has its Actuator. An invalid entry of its metadata counts as
 * missing.
 *
 * @param port 0 if the instance has none
 */
public record ManagementAddress(String scheme, String host, int port, String basePath) {

  private static final Pattern PORT = Pattern.compile("[1-9][0-9]{0,4}");
  private static final Pattern LOOPBACK = Pattern.compile("localhost|127\\.[0-9.]+|::1");
  private static final Pattern SLASHES = Pattern.compile("//+");

  /** Reads the place from the metadata of a service. */
  public static ManagementAddress of(ServiceRecord service) {
    String scheme = service.metadata().getOrDefault("management.scheme", "");
    return new ManagementAddress(
        ServiceRecord.isScheme(scheme) ? scheme : service.scheme(),
        host(service),
        portIn(service, "management.port", service.port()),
        service.metadata().getOrDefault("management.context-path", "/actuator"));
  }

  /** Returns the path of an endpoint. */
  public String path(String endpoint) {
    return absolute(basePath + "/" + endpoint);
  }

  /** Returns the URL of an endpoint. */
  public String url(String endpoint) {
    return scheme + "://" + AddressText.of(host, port) + path(endpoint);
  }

  /** Returns a path with one slash before each part. */
  public static String absolute(String path) {
    return SLASHES.matcher("/" + path).replaceAll("/");
  }

  /** Returns the port in this entry of the metadata. */
  public static int portIn(ServiceRecord service, String key, int otherwise) {
    String text = service.metadata().get(key);
    int port = text != null && PORT.matcher(text).matches() ? Integer.parseInt(text) : otherwise;
    return port <= 65_535 ? port : otherwise;
  }

  /** At a loopback address, a client would take a process on its own host for all instances. */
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
}
