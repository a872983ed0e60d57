package io.gossip.spring.registry;

import io.gossip.spring.lifecycle.LocalService;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;

/** Announces this application's service to the cluster, and withdraws it. */
public class GossipServiceRegistry implements ServiceRegistry<GossipRegistration> {

  private final LocalService service;

  /** Creates the registry for this service and no other. */
  public GossipServiceRegistry(LocalService service) {
    this.service = service;
  }

  @Override
  public void register(@Nullable GossipRegistration registration) {
    if (registration != null) {
      service.announce(registration.getMetadata());
    }
  }

  @Override
  public void deregister(@Nullable GossipRegistration registration) {
    service.withdraw();
  }

  /** Does nothing, because the node has its own lifecycle. */
  @Override
  public void close() {}

  /**
   * Overrides the status until the override is cancelled.
   *
   * @param status UP, OUT_OF_SERVICE, DOWN or CANCEL_OVERRIDE
   */
  @Override
  public void setStatus(GossipRegistration registration, String status) {
    service.override(status, "its endpoint serviceregistry (the ServiceRegistry bean)");
  }

  @Override
  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // as Spring Cloud declares it
  public <T> T getStatus(GossipRegistration registration) {
    return (T) service.status().name();
  }
}
