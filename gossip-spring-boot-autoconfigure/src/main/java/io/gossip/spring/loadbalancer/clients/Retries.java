package io.gossip.spring.loadbalancer.clients;

import io.gossip.membership.Identity;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RetryableRequestContext;

/**
 * Tells where a call has been before. The {@code Retry} filter of a gateway asks the load balancer
 * as if for a new call, and Spring Cloud's retry names only the last instance.
 */
public final class Retries {
  private static final String ATTRIBUTE = Retries.class.getName();

  private record Tried(List<Identity> instances) {}

  private Retries() {}

  static void note(Map<String, Object> attributes, @Nullable Attempt attempt) {
    if (attempt != null && attempt.service().countsErrors()) {
      attributes.put(
          ATTRIBUTE, new Tried(with(inGateway(attributes), attempt.call().callee().identity())));
    }
  }

  /** Returns what the attempts before this one ask of it, whoever has made them. */
  public static NextAttempt next(
      @Nullable Request<?> request, Function<ServiceInstance, Identity> identity) {
    Map<String, Object> attributes = Requests.attributes(request);
    Attempts attempts = Attempts.of(attributes);
    NextAttempt own = attempts == null ? NextAttempt.FIRST : attempts.next();
    ServiceInstance previous = previousInstance(request);
    List<Identity> failed =
        previous == null
            ? inGateway(attributes)
            : with(attempts == null ? List.of() : attempts.beforeLast(), identity.apply(previous));
    if (failed.isEmpty()) {
      return own;
    }
    for (Identity each : own.failed()) {
      failed = with(failed, each);
    }
    return new NextAttempt(failed, own.again(), own.isLast());
  }

  /** Returns the instance that Spring Cloud's retry names; {@code null} if it names none. */
  public static @Nullable ServiceInstance previousInstance(@Nullable Request<?> request) {
    return request != null && request.getContext() instanceof RetryableRequestContext retry
        ? retry.getPreviousServiceInstance()
        : null;
  }

  static List<Identity> with(List<Identity> earlier, Identity last) {
    return Stream.concat(earlier.stream().filter(each -> !each.equals(last)), Stream.of(last))
        .toList();
  }

  private static List<Identity> inGateway(Map<String, Object> attributes) {
    return attributes.get(ATTRIBUTE) instanceof Tried tried ? tried.instances : List.of();
  }
}
