package io.gossip.spring.clients;

import java.net.URI;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cloud.client.loadbalancer.DeferringLoadBalancerInterceptor;
import org.springframework.cloud.client.loadbalancer.LoadBalancerRestClientHttpServiceGroupConfigurer;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.support.RestClientHttpServiceGroupConfigurer;

/** Lets the HTTP interfaces that use {@code RestClient} call both services and fixed hosts. */
public final class RestClientGroups extends HttpInterfaceGroups<RestClient.Builder>
    implements RestClientHttpServiceGroupConfigurer {

  /** Creates the post-processor, which is also the last configurer of the groups. */
  public RestClientGroups(ConfigurableListableBeanFactory beans) {
    super(beans);
  }

  @Override
  protected boolean isCandidate(Class<?> type) {
    return type == LoadBalancerRestClientHttpServiceGroupConfigurer.class;
  }

  @Override
  void addBalancer(RestClient.Builder client, String group) {
    ClientHttpRequestInterceptor balancer = beans.getBean(DeferringLoadBalancerInterceptor.class);
    client.requestInterceptor(
        (request, body, next) -> {
          Boolean known = goesToService(group, request.getURI());
          boolean isService = known == null ? hosts.ask(request.getURI()) : known;
          return isService ? balancer.intercept(request, body, next) : next.execute(request, body);
        });
  }

  @Override
  void setBaseUrl(RestClient.Builder client, URI url) {
    client.baseUrl(url);
  }
}
