package io.gossip.spring.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.DefaultResponse;
import org.springframework.cloud.client.loadbalancer.LoadBalancerProperties;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.client.loadbalancer.reactive.ReactiveLoadBalancer;
import org.springframework.cloud.client.loadbalancer.reactive.ReactorLoadBalancerExchangeFilterFunction;
import org.springframework.http.HttpStatus;
import org.springframework.web.reactive.function.client.ClientResponse;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Mono;

class CancelledCallsTest {

  private final Response<ServiceInstance> choice =
      new DefaultResponse(new DefaultServiceInstance("a", "stock", "10.0.0.8", 80, false));
  private final List<@Nullable Response<ServiceInstance>> cancelled = new ArrayList<>();

  @Test
  void aCancelledCallIsReportedWithItsInstance() {
    call(Mono.never()).subscribe().dispose();
    assertThat(cancelled).containsExactly(choice);
  }

  @Test
  void anAnswerIsNoCancelledCall() {
    call(Mono.just(ClientResponse.create(HttpStatus.OK).body("one").build())).block();
    assertThat(cancelled).isEmpty();
  }

  @Test
  void aFailureIsNoCancelledCall() {
    call(Mono.error(new IllegalStateException("broken"))).onErrorComplete().block();
    assertThat(cancelled).isEmpty();
  }

  private Mono<String> call(Mono<ClientResponse> answer) {
    return WebClient.builder()
        .filter(
            CancelledCalls.watched(
                new ReactorLoadBalancerExchangeFilterFunction(new Balancers(), List.of())))
        .exchangeFunction(request -> answer)
        .build()
        .get()
        .uri("http://stock/who")
        .retrieve()
        .bodyToMono(String.class);
  }

  /** Returns one load balancer for every service, which always chooses the same instance. */
  private final class Balancers implements ReactiveLoadBalancer.Factory<ServiceInstance> {

    @Override
    public LoadBalancerProperties getProperties(@Nullable String serviceId) {
      return new LoadBalancerProperties();
    }

    @Override
    public ReactiveLoadBalancer<ServiceInstance> getInstance(String serviceId) {
      return request -> {
        Cancellation.whenCancelled(request, () -> cancelled.add(choice));
        return Mono.just(choice);
      };
    }

    @Override
    public <X> Map<String, X> getInstances(String name, Class<X> type) {
      return Map.of();
    }

    @Override
    @SuppressWarnings("TypeParameterUnusedInFormals") // so Spring Cloud declares it
    public <X> X getInstance(String name, Class<?> type, Class<?>... generics) {
      throw new UnsupportedOperationException();
    }
  }
}
