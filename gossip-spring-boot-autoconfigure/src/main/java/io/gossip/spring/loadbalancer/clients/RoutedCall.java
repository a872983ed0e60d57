package io.gossip.spring.loadbalancer.clients;

import java.util.Map;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;

/**
 * A call for which the gateway for Web MVC has chosen an instance. That happens in a static
 * function, so {@link MvcGatewayCalls} sees the call only later, and finds this in the request's
 * attributes.
 *
 * @param service the name by which the instance was chosen
 * @param tracker is told of further attempts
 */
public record RoutedCall(
    String service,
    Attempt attempt,
    Request<Object> request,
    LoadBalancerLifecycle<Object, Object, ServiceInstance> tracker) {

  static final String ATTRIBUTE = RoutedCall.class.getName();

  /** The gateway sets this before it chooses an instance. */
  private static final String ORIGINAL_URL = "GatewayServerMvc.gatewayOriginalRequestUrl";

  /** Returns whether these are the attributes of a request in that gateway. */
  public static boolean isInGateway(Map<String, Object> attributes) {
    return attributes.get(ORIGINAL_URL) != null;
  }

  /** Adds this call to the attributes. */
  public void addTo(Map<String, Object> attributes) {
    attributes.put(ATTRIBUTE, this);
    Retries.note(attributes, attempt);
  }
}
