package io.gossip.spring.loadbalancer;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.loadbalancer.core.ReactorServiceInstanceLoadBalancer;
import reactor.core.publisher.Mono;

/**
 * Notices when a call of a {@code WebClient} is cancelled, which the load balancer does not report.
 * The choice of an instance is the first step of the call, so it is cancelled as well.
 */
final class CancelledCalls implements BeanPostProcessor {

  private final ObjectProvider<CallTracker> tracker;

  CancelledCalls(ObjectProvider<CallTracker> tracker) {
    this.tracker = tracker;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String beanName) {
    CallTracker calls =
        bean instanceof ReactorServiceInstanceLoadBalancer ? tracker.getIfAvailable() : null;
    return calls == null
        ? bean
        : new Watched((ReactorServiceInstanceLoadBalancer) bean, calls::cancelled);
  }

  /** A load balancer that reports the chosen instance when a call is cancelled. */
  record Watched(
      ReactorServiceInstanceLoadBalancer balancer,
      Consumer<@Nullable Response<ServiceInstance>> cancelled)
      implements ReactorServiceInstanceLoadBalancer {

    @Override
    @SuppressWarnings("rawtypes") // as inherited
    public Mono<Response<ServiceInstance>> choose(Request request) {
      return Mono.defer(
          () -> {
            AtomicReference<@Nullable Response<ServiceInstance>> chosen = new AtomicReference<>();
            return balancer
                .choose(request)
                .doOnNext(chosen::set)
                .doOnCancel(() -> cancelled.accept(chosen.get()));
          });
    }
  }
}
