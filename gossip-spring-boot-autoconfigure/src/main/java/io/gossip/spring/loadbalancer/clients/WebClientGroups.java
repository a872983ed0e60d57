package io.gossip.spring.loadbalancer.clients;

import io.gossip.spring.discovery.LookUpThreads;
import java.net.URI;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cloud.client.loadbalancer.reactive.DeferringLoadBalancerExchangeFilterFunction;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancerWebClientHttpServiceGroupConfigurer;
import org.springframework.web.reactive.function.client.ExchangeFilterFunction;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.reactive.function.client.support.WebClientHttpServiceGroupConfigurer;
import reactor.core.publisher.Mono;

/** Lets the HTTP interfaces that use {@code WebClient} call both services and fixed hosts. */
public final class WebClientGroups extends HttpInterfaceGroups<WebClient.Builder>
    implements WebClientHttpServiceGroupConfigurer {

  /** Creates the post-processor, which is also the last configurer of the groups. */
  public WebClientGroups(ConfigurableListableBeanFactory beans) {
    super(beans, WebClientHttpServiceGroupConfigurer.class);
  }

  @Override
  void finish(WebClient.Builder client) {
    if (beans.getBeanProvider(WebClientBuilders.class).getIfAvailable() != null) {
      LastFilter.addTo(client);
    }
  }

  @Override
  protected boolean isCandidate(Class<?> type) {
    return type == LoadBalancerWebClientHttpServiceGroupConfigurer.class;
  }

  @Override
  void addBalancer(WebClient.Builder client, String group) {
    ExchangeFilterFunction balancer =
        beans.getBean(DeferringLoadBalancerExchangeFilterFunction.class);
    client.filter((request, next) ->
        Mono.defer(() -> isService(group, request.url()))
            .flatMap(is -> is ? balancer.filter(request, next) : next.exchange(request)));
  }

  @Override
  void setBaseUrl(WebClient.Builder client, URI url) {
    client.baseUrl(url.toString());
  }

  private Mono<Boolean> isService(String group, URI url) {
    Boolean known = goesToService(group, url);
    if (known != null) {
      return Mono.just(known);
    }
    return LookUpThreads.run(() -> hosts.ask(url), /* keepsThread= */ true);
  }
}
