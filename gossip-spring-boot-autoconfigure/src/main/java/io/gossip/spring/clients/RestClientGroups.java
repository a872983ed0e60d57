package io.gossip.spring.clients;

import java.net.URI;
import java.util.Objects;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cloud.client.loadbalancer.DeferringLoadBalancerInterceptor;
import org.springframework.cloud.client.loadbalancer.LoadBalancerRestClientHttpServiceGroupConfigurer;
import org.springframework.util.CollectionUtils;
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
  public void configureGroups(Groups<RestClient.Builder> groups) {
    super.configureGroups(groups);
    var all =
        beans.getBeanProvider(RestClientHttpServiceGroupConfigurer.class).orderedStream().toList();
    if (equals(CollectionUtils.lastElement(all))) { // a later one may replace the request factory
      groups.forEachClient((group, client) -> ServiceInterceptor.moveIntoRequestFactory(client));
    }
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
