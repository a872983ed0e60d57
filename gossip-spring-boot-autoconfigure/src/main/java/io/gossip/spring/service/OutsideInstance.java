package io.gossip.spring.service;

import org.jspecify.annotations.Nullable;

/**
 * An instance that is no member, and has registered at one with Eureka's protocol.
 *
 * @param application its name in that protocol, in upper case
 * @param service what it offers. A registration with several virtual host names is one instance for
 *     each.
 * @param statusCause who has set its status; {@code null} if it is the instance's own
 */
public record OutsideInstance(
    String application, ServiceRecord service, @Nullable String statusCause) {

  /** Returns whether the instance can be called: its status is UP, and it has a port. */
  public boolean isRoutable() {
    return service.status() == ServiceStatus.UP && service.port() > 0;
  }

  /** Returns the zone in its metadata; empty if there is none. */
  public String zone() {
    return service.metadata().getOrDefault("zone", "");
  }
}
