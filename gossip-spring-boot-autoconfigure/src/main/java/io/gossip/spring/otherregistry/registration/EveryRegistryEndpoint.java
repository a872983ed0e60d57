package io.gossip.spring.otherregistry.registration;

import io.gossip.spring.lifecycle.LocalService;
import io.gossip.spring.registry.GossipServiceRegistry;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.endpoint.ServiceRegistryEndpoint;

/**
 * Spring Cloud's endpoint {@code serviceregistry} for another registry. A status that is set there
 * is also set in the cluster, so that an instance is out of service for all callers.
 */
@Endpoint(id = "serviceregistry")
final class EveryRegistryEndpoint extends ServiceRegistryEndpoint {

  private final ServiceRegistryEndpoint other;
  private final OtherRegistrations registrations;

  EveryRegistryEndpoint(
      ServiceRegistryEndpoint other,
      GossipServiceRegistry registry,
      OtherRegistrations registrations) {
    super(registry);
    this.other = other;
    this.registrations = registrations;
  }

  @Override
  public void setRegistration(Registration registration) {
    other.setRegistration(registration);
  }

  @Override
  @WriteOperation
  public WebEndpointResponse<?> setStatus(String status) {
    WebEndpointResponse<?> answer = other.setStatus(status);
    if (answer.getStatus() < 400 && LocalService.isStatus(status)) {
      registrations.statusWasSet(status);
    }
    return answer;
  }

  @Override
  @ReadOperation
  @SuppressWarnings("rawtypes") // as inherited
  public WebEndpointResponse getStatus() {
    return other.getStatus();
  }
}
