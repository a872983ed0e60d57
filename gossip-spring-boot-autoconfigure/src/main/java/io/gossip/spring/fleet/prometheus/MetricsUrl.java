package io.gossip.spring.fleet.prometheus;

import io.gossip.membership.AddressText;
import io.gossip.spring.service.ManagementAddress;
import io.gossip.spring.service.ServiceRecord;
import org.jspecify.annotations.Nullable;

/**
 * The place at which Prometheus reads the meters of an instance.
 *
 * @param address {@code host:port}
 */
record MetricsUrl(String scheme, String address, String path) {

  /**
   * Reads the place from the metadata of a service. An invalid entry counts as missing.
   *
   * @return {@code null} if the service has no port
   */
  static @Nullable MetricsUrl of(ServiceRecord service) {
    ManagementAddress management = ManagementAddress.of(service);
    int port = ManagementAddress.portIn(service, "prometheus.port", management.port());
    if (port == 0) {
      return null;
    }
    String path = service.metadata().getOrDefault("prometheus.path", "");
    return new MetricsUrl(
        management.scheme(),
        AddressText.of(management.host(), port),
        path.isBlank() ? management.path("prometheus") : ManagementAddress.absolute(path));
  }
}
