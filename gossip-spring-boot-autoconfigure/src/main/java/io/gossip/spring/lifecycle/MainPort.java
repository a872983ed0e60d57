package io.gossip.spring.lifecycle;

import io.gossip.spring.service.ServiceRecord;
import org.springframework.core.env.Environment;

/**
 * The port at which an application without a web server is called: that of its gRPC server, or else
 * the first of its named ports. Discovery clients list only instances that have a main port.
 */
final class MainPort {

  private MainPort() {}

  /** Returns the service with a main port; the same one if it has one, or has no port at all. */
  static ServiceRecord addTo(ServiceRecord service, Environment environment) {
    if (service.port() > 0 || service.ports().isEmpty()) {
      return service;
    }
    Integer grpc = service.ports().get(ServiceDefinition.GRPC);
    if (grpc == null) {
      return service.at(service.scheme(), service.ports().values().iterator().next());
    }
    boolean isSecure =
        !environment.containsProperty("gossip.instance.scheme")
            && !environment.containsProperty("gossip.instance.secure")
            && ServiceDefinition.isSecure(environment, "spring.grpc.server.ssl.");
    return service.at(isSecure ? "https" : service.scheme(), grpc);
  }
}
