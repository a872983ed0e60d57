package io.gossip.spring.discovery;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.simple.reactive.SimpleReactiveDiscoveryClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A blocking discovery client for a registry that has only a reactive one. */
public record ReactiveRegistry(ReactiveDiscoveryClient client) implements DiscoveryClient {

  private static final Duration LONGEST = Duration.ofSeconds(10);

  @Override
  public String description() {
    return client.description();
  }

  @Override
  public List<ServiceInstance> getInstances(String serviceId) {
    return await(client.getInstances(serviceId));
  }

  @Override
  public List<String> getServices() {
    return await(client.getServices());
  }

  @Override
  public int getOrder() {
    return client.getOrder();
  }

  /** Returns whether this is Spring Cloud's list from properties. */
  public boolean isStaticList() {
    return client instanceof SimpleReactiveDiscoveryClient;
  }

  /** A static list has its answer at once, so it may be read where Reactor allows no blocking. */
  private <T> List<T> await(Flux<T> answer) {
    Mono<List<T>> all = answer.collectList();
    return Objects.requireNonNull(isStaticList() ? all.toFuture().join() : all.block(LONGEST));
  }
}
