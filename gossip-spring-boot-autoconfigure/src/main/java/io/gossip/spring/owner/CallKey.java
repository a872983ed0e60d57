package io.gossip.spring.owner;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.loadbalancer.RequestData;

/**
 * A bean that finds the key in the calls to one service. Calls with a key go to its owner.
 *
 * <pre>{@code
 * @Bean
 * CallKey imageKey() {
 *   return new CallKey("images", request -> request.getUrl().getPath());
 * }
 * }</pre>
 *
 * @param serviceId name of the service
 * @param function returns the key, or {@code null} for a call that any instance can take. It runs
 *     several times for each call, possibly on an event loop, so it must depend only on the request
 *     and must not block
 */
public record CallKey(String serviceId, Function<RequestData, @Nullable String> function) {}
