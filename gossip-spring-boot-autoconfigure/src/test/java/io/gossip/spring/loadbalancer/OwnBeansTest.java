package io.gossip.spring.loadbalancer;

import static io.gossip.spring.loadbalancer.Caller.bean;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.verify;

import io.gossip.spring.loadbalancer.calls.CallTable;
import io.gossip.spring.loadbalancer.calls.CalledInstance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.DefaultResponse;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.client.loadbalancer.reactive.ReactorLoadBalancerExchangeFilterFunction;
import org.springframework.cloud.loadbalancer.cache.CaffeineBasedLoadBalancerCacheManager;
import org.springframework.cloud.loadbalancer.cache.DefaultLoadBalancerCacheManager;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheProperties;
import org.springframework.cloud.loadbalancer.core.ReactorServiceInstanceLoadBalancer;
import org.springframework.cloud.loadbalancer.core.RoundRobinLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.core.PriorityOrdered;
import org.springframework.http.HttpStatus;
import org.springframework.web.reactive.function.client.ClientResponse;
import org.springframework.web.reactive.function.client.ExchangeFilterFunction;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/** The beans with which an application sets up load balancing stay as they are. */
class OwnBeansTest {

  @Test
  void ownBalancerIsInjectedByItsClassAndHearsOfEachCall() {
    Caller.with(OwnBalancer.class)
        .withUserConfiguration(Client.class)
        .run(context -> {
          for (int i = 0; i < 3; i++) {
            call(context.getBean(WebClient.Builder.class), answer()).block();
          }
          Balancer own = bean(context, Statistics.class).balancer();
          assertThat(own.completed).hasSize(3);
          assertThat(context.getBean(LoadBalancerClientFactory.class).getInstance("stock"))
              .isSameAs(own);
        });
  }

  @Test
  void theDefaultBalancerIsStillSpringCloudsRoundRobin() {
    Caller.with()
        .run(context ->
            assertThat(context.getBean(LoadBalancerClientFactory.class).getInstance("stock"))
                .isInstanceOf(RoundRobinLoadBalancer.class));
  }

  @Test
  void aWrapperAroundTheDefaultBalancerStays() {
    Caller.with(Wrapping.class)
        .run(context ->
            assertThat(context.getBean(LoadBalancerClientFactory.class).getInstance("stock"))
                .isInstanceOfSatisfying(
                    Wrapper.class,
                    wrapper -> assertThat(wrapper.inner()).isInstanceOf(GossipLoadBalancer.class)));
  }

  @Test
  void aSpyOfABeanThatGetsAProxyCanBeStubbed() {
    Caller.with()
        .withBean(FilterSpies.class)
        .run(context -> {
          ExchangeFilterFunction filter =
              context.getBean(ReactorLoadBalancerExchangeFilterFunction.class);
          ClientResponse stubbed = ClientResponse.create(HttpStatus.OK).body("stubbed").build();
          doReturn(Mono.just(stubbed)).when(filter).filter(any(), any());

          assertThat(call(WebClient.builder().filter(filter), answer()).block())
              .isEqualTo("stubbed");
          verify(filter).filter(any(), any());
        });
  }

  @Test
  void cancelledCallEndsWithOwnBalancerAndWithAFilterThatIsInjected() {
    Caller.with(OwnBalancer.class)
        .withUserConfiguration(Client.class)
        .run(context -> {
          assertThatCancellationEndsTheCall(context, context.getBean(WebClient.Builder.class));
          assertThatCancellationEndsTheCall(
              context,
              WebClient.builder()
                  .filter(context.getBean(ReactorLoadBalancerExchangeFilterFunction.class)));
        });
  }

  @Test
  void ownFilterStaysAndItsCancelledCallEnds() {
    Caller.with(OwnBalancer.class)
        .withUserConfiguration(Client.class, OwnFilter.class)
        .run(context -> {
          assertThat(context.getBean("filter"))
              .isExactlyInstanceOf(ReactorLoadBalancerExchangeFilterFunction.class);
          assertThatCancellationEndsTheCall(context, context.getBean(WebClient.Builder.class));
        });
  }

  @Test
  void ownLifecycleIsInjectedByItsInterface() {
    Balancer own = new Balancer();
    Caller.with()
        .withBean("own", Balancer.class, () -> own)
        .run(context -> assertThat(context.getBean(LoadBalancerLifecycle.class)).isSameAs(own));
  }

  @Test
  void cacheManagersKeepTheirClasses() {
    Caller.with()
        .run(context ->
            assertThat(context.getBean(LoadBalancerCacheManager.class))
                .isExactlyInstanceOf(CaffeineBasedLoadBalancerCacheManager.class));
    DefaultLoadBalancerCacheManager own =
        new DefaultLoadBalancerCacheManager(new LoadBalancerCacheProperties());
    Caller.with(UsesCache.class)
        .withBean("own", DefaultLoadBalancerCacheManager.class, () -> own)
        .run(context -> assertThat(bean(context, UsesCache.class).manager()).isSameAs(own));
  }

  /** Spring Cloud registers default configurations in the order of the hashes of their names. */
  @ParameterizedTest
  @ValueSource(strings = {"default.a", "default.e", "default.i", "default.m"})
  void conditionalListOfTheApplicationDoesNotBackOff(String name) {
    Caller.with(name, ConditionalList.class)
        .run(context ->
            assertThat(bean(context, ServiceInstanceListSupplier.class))
                .isInstanceOf(OneInstance.class));
  }

  private static void assertThatCancellationEndsTheCall(
      ApplicationContext context, WebClient.Builder client) {
    CallTable called = context.getBean(CallTable.class);
    Disposable call = call(client, Mono.never()).subscribe();
    assertThat(called.called()).extracting(CalledInstance::underWay).containsExactly(1);
    call.dispose();
    assertThat(called.called()).extracting(CalledInstance::underWay).containsExactly(0);
  }

  private static Mono<ClientResponse> answer() {
    return Mono.just(ClientResponse.create(HttpStatus.OK).body("42").build());
  }

  private static Mono<String> call(WebClient.Builder client, Mono<ClientResponse> answer) {
    return client
        .clone()
        .exchangeFunction(request -> answer)
        .build()
        .get()
        .uri("http://stock/count")
        .retrieve()
        .bodyToMono(String.class);
  }

  static final class Balancer
      implements ReactorServiceInstanceLoadBalancer,
          LoadBalancerLifecycle<Object, Object, ServiceInstance> {

    final List<CompletionContext.Status> completed = new ArrayList<>();

    @Override
    @SuppressWarnings("rawtypes") // as inherited
    public Mono<Response<ServiceInstance>> choose(Request request) {
      return Mono.just(
          new DefaultResponse(
              new DefaultServiceInstance("a", "stock", "127.0.0.1", 81, false, Map.of())));
    }

    @Override
    public void onStart(Request<Object> request) {}

    @Override
    public void onStartRequest(Request<Object> request, Response<ServiceInstance> choice) {}

    @Override
    public void onComplete(CompletionContext<Object, ServiceInstance, Object> completion) {
      completed.add(completion.status());
    }
  }

  record Statistics(Balancer balancer) {}

  record UsesCache(LoadBalancerCacheManager manager) {}

  static class OwnBalancer {

    @Bean
    Balancer balancer() {
      return new Balancer();
    }

    @Bean
    Statistics statistics(Balancer balancer) {
      return new Statistics(balancer);
    }
  }

  static class ConditionalList {

    @Bean
    @ConditionalOnMissingBean
    ServiceInstanceListSupplier list() {
      return new OneInstance("stock");
    }
  }

  static class OwnFilter {

    @Bean
    ReactorLoadBalancerExchangeFilterFunction filter(LoadBalancerClientFactory balancers) {
      return new ReactorLoadBalancerExchangeFilterFunction(balancers, List.of());
    }
  }

  static class Client {

    @Bean
    @LoadBalanced
    WebClient.Builder client() {
      return WebClient.builder();
    }
  }

  private record Wrapper(RoundRobinLoadBalancer inner)
      implements ReactorServiceInstanceLoadBalancer {
    @Override
    @SuppressWarnings("rawtypes") // as inherited
    public Mono<Response<ServiceInstance>> choose(Request request) {
      return inner.choose(request);
    }
  }

  static class Wrapping implements BeanPostProcessor, Ordered {
    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
      return bean instanceof RoundRobinLoadBalancer inner ? new Wrapper(inner) : bean;
    }
  }

  /** Does what {@code @MockitoSpyBean} does. */
  static class FilterSpies implements BeanPostProcessor, PriorityOrdered {
    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
      return bean instanceof ReactorLoadBalancerExchangeFilterFunction ? spy(bean) : bean;
    }
  }
}
