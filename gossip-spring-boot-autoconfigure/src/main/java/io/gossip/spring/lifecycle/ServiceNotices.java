package io.gossip.spring.lifecycle;

import io.gossip.spring.diagnostics.InvalidServiceIdException;
import io.gossip.spring.service.ServiceRecord;
import io.gossip.spring.service.ServiceStatus;
import io.gossip.spring.service.StatusCause;
import io.gossip.wire.Limits;
import java.net.InetAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.Environment;

/** What the log says about the application's own service. Guarded by {@link LocalService}. */
final class ServiceNotices {

  private static final Logger log = LoggerFactory.getLogger(LocalService.class);
  private static final int MUCH_METADATA = 512;

  private final Environment environment;
  private boolean metadataChecked;
  private boolean nameChecked;

  ServiceNotices(Environment environment) {
    this.environment = environment;
  }

  void webServerListens(InetAddress member) {
    String local = WebServerAddress.loopback(environment);
    if (local != null && !member.isLoopbackAddress()) {
      log.warn(
          "The web server listens on {} only (server.address), so other machines cannot call it; "
              + "remove server.address, unless a proxy on this machine forwards calls",
          local);
    }
  }

  /** Also warns of a missing name: only once, and not before the service can be called. */
  void statusChanged(ServiceRecord wanted, boolean isNamedElsewhere) {
    log.info(
        "Service {} is announced as {}{}",
        wanted.serviceId(),
        wanted.status(),
        wanted.hasPort() || wanted.status() != ServiceStatus.UP
            ? ""
            : ", without a port, so no client can call it (gossip.instance.port)");
    if (!wanted.hasPort()) {
      return;
    }
    if (!nameChecked
        && !isNamedElsewhere
        && !environment.containsProperty("spring.application.name")
        && !environment.containsProperty("gossip.instance.service-id")) {
      log.warn(
          "The application has no name. Its service is called '{}', like that of any other without"
              + " a name, and calls alternate between them: set spring.application.name",
          wanted.serviceId());
    }
    nameChecked = true;
  }

  void metadata(int bytes) {
    if (bytes > MUCH_METADATA && !metadataChecked) {
      metadataChecked = true;
      log.warn(
          "The service announces {} bytes of metadata (gossip.instance.metadata). Every member"
              + " stores them, and a member can announce {} bytes in all: remove what is not"
              + " needed. Up to {} bytes, there is no warning",
          bytes,
          Limits.STATE_BYTES,
          MUCH_METADATA);
    }
  }

  void invalidName(String name) {
    if (!nameChecked) {
      nameChecked = true;
      log.warn(
          "The name '{}' (spring.application.name) cannot be the host of a URL, so this application"
              + " offers no service in the cluster. It can call others, and its entries in other"
              + " registries stay. Set gossip.instance.service-id={} and call it by that name, or set"
              + " gossip.instance.register=false if it needs no calls through the cluster",
          StatusCause.plain(name),
          InvalidServiceIdException.proposal(name));
    }
  }

  void ignoreName() {
    nameChecked = true;
  }
}
