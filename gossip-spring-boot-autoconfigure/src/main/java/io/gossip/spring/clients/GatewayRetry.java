package io.gossip.spring.clients;

import io.gossip.membership.Identity;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.loadbalancer.Request;

/**
 * Remembers where a gateway has sent a request. Its {@code Retry} filter asks the load balancer as
 * if for a new call.
 */
public final class GatewayRetry {
  private static final String ATTRIBUTE = GatewayRetry.class.getName();

  private GatewayRetry() {}

  static void note(Map<String, Object> attributes, @Nullable Attempt attempt) {
    if (attempt != null && attempt.service().countsErrors()) {
      attributes.put(ATTRIBUTE, attempt.call().callee().identity());
    }
  }

  /** Returns the instance of the attempt before this one; {@code null} if there was none. */
  public static @Nullable Identity formerInstance(@Nullable Request<?> request) {
    return (Identity) Requests.attributes(request).get(ATTRIBUTE);
  }
}
