package io.gossip.spring.loadbalancer.clients;

import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;

/** Reads what a client tells the load balancer about a call. Each part may be missing. */
public final class Requests {

  /** The key of a call's observation in Reactor's context, and among its attributes. */
  public static final String OBSERVATION = "micrometer.observation";

  private static final Set<String> SAFE = Set.of("GET", "HEAD", "OPTIONS", "TRACE");

  private Requests() {}

  /** Returns whether a request of this method may arrive twice (RFC 9110, section 9.2.2). */
  public static boolean isIdempotent(String method) {
    return isSafe(method) || method.equals("PUT") || method.equals("DELETE");
  }

  /** Returns whether a request of this method only reads (RFC 9110, section 9.2.1). */
  static boolean isSafe(String method) {
    return SAFE.contains(method);
  }

  public static @Nullable RequestData data(@Nullable Request<?> request) {
    return request != null && request.getContext() instanceof RequestDataContext context
        ? context.getClientRequest()
        : null;
  }

  public static Map<String, Object> attributes(@Nullable Request<?> request) {
    RequestData data = data(request);
    return data == null || data.getAttributes() == null ? Map.of() : data.getAttributes();
  }
}
