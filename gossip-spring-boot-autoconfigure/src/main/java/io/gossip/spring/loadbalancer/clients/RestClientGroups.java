package io.gossip.spring.loadbalancer.clients;

import java.net.URI;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cloud.client.loadbalancer.DeferringLoadBalancerInterceptor;
import org.springframework.cloud.client.loadbalancer.LoadBalancerRestClientHttpServiceGroupConfigurer;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.support.RestClientHttpServiceGroupConfigurer;

/** Lets the HTTP interfaces that use {@code RestClient} call both services and fixed hosts. */
public final class RestClientGroups extends HttpInterfaceGroups<RestClient.Builder>
    implements RestClientHttpServiceGroupConfigurer {

  /** Creates the post-processor, which is also the last configurer of the groups. */
  public RestClientGroups(ConfigurableListableBeanFactory beans) {
    super(beans, RestClientHttpServiceGroupConfigurer.class);
  }

  @Override
  void finish(RestClient.Builder client) {
    RequestFactories factories = beans.getBeanProvider(RequestFactories.class).getIfAvailable();
    ServiceInterceptor.moveIntoRequestFactory(
        client, factories == null ? UnaryOperator.identity() : factories::watched);
  }

  @Override
  protected boolean isCandidate(Class<?> type) {
    return type == LoadBalancerRestClientHttpServiceGroupConfigurer.class;
  }

  @Override
  void addBalancer(RestClient.Builder client, String group) {
    client.requestInterceptor(
        new ServiceInterceptor(
            beans.getBean(DeferringLoadBalancerInterceptor.class),
            url -> Objects.requireNonNullElseGet(goesToService(group, url), () -> hosts.ask(url))));
  }

  @Override
  void setBaseUrl(RestClient.Builder client, URI url) {
    client.baseUrl(url);
  }
}
