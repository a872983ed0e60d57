package io.gossip.spring.loadbalancer.clients;

import io.gossip.spring.support.beans.Declarations;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.http.client.autoconfigure.HttpClientProperties;
import org.springframework.boot.http.client.autoconfigure.service.HttpServiceClientProperties;
import org.springframework.cloud.client.loadbalancer.LoadBalancerUriTools;
import org.springframework.util.CollectionUtils;
import org.springframework.util.StringUtils;
import org.springframework.web.service.registry.HttpServiceGroup;
import org.springframework.web.service.registry.HttpServiceGroupConfigurer;

/**
 * Keeps the load balancer away from those calls of HTTP interfaces that do not go to a service.
 *
 * <p>Spring Cloud takes each group without the property {@code base-url} for a service, even if its
 * URL stands in an annotation, an argument or code. Here its configurer handles only groups whose
 * property begins with {@code lb:}. A group without the property gets a balancer that decides for
 * each request. After the application's configurers, it also gets its name as the base URL, if it
 * still has none.
 *
 * @param <B> the builder of the client
 */
abstract class HttpInterfaceGroups<B> extends SpringCloudProxies
    implements HttpServiceGroupConfigurer<B> {

  final ConfigurableListableBeanFactory beans;
  final ServiceHosts hosts;
  private final Class<?> configurers;

  /** The groups that have the balancer from here. */
  private final Set<String> balanced = ConcurrentHashMap.newKeySet();

  /** Those of them that have no other host than their name, which therefore is a service. */
  private final Set<String> calledByName = ConcurrentHashMap.newKeySet();

  HttpInterfaceGroups(ConfigurableListableBeanFactory beans, Class<?> configurers) {
    super(new Declarations(beans));
    this.beans = beans;
    this.configurers = configurers;
    hosts = new ServiceHosts(beans);
  }

  /** Adds Spring Cloud's balancer for the requests of a group that go to a service. */
  abstract void addBalancer(B client, String group);

  abstract void setBaseUrl(B client, URI url);

  /** Completes a builder that no other configurer will change any more. */
  abstract void finish(B client);

  @Override
  @SuppressWarnings("unchecked") // a candidate is a configurer for the same builder
  final MethodInterceptor around(Object bean) {
    return call -> {
      if (!call.getMethod().getName().equals("configureGroups")) {
        return call.proceed();
      }
      addBalancers((HttpServiceGroupConfigurer<B>) bean, (Groups<B>) call.getArguments()[0]);
      return null;
    };
  }

  @Override
  public final void configureGroups(Groups<B> groups) {
    groups.forEachClient((group, client) -> {
      if (balanced.contains(group.name()) && !BaseUrls.isSet(client)) {
        setBaseUrl(client, LoadBalancerUriTools.constructInterfaceClientsBaseUrl(group.name()));
        if (group.httpServiceTypes().stream().anyMatch(new RelativeUrls(beans)::occurIn)) {
          calledByName.add(group.name());
        }
      }
    });
    var all = beans.getBeanProvider(configurers).orderedStream().toList();
    if (equals(CollectionUtils.lastElement(all))) {
      groups.forEachClient((group, client) -> finish(client));
    }
  }

  @Override
  public final int getOrder() {
    return LOWEST_PRECEDENCE;
  }

  /** Returns whether a request goes to a service; {@code null} if that has to be asked. */
  final @Nullable Boolean goesToService(String group, URI url) {
    if (calledByName.contains(group) && group.equals(url.getAuthority())) {
      return true;
    }
    return hosts.known(url);
  }

  private void addBalancers(HttpServiceGroupConfigurer<B> springClouds, Groups<B> groups) {
    groups.forEachClient((group, client) -> {
      if (baseUrlProperty(group) == null && BaseUrls.canBeRead(client)) {
        addBalancer(client, group.name());
        balanced.add(group.name());
      }
    });
    springClouds.configureGroups(groups.filter(this::isLeftToSpringCloud));
  }

  private boolean isLeftToSpringCloud(HttpServiceGroup group) {
    String url = baseUrlProperty(group);
    return url == null
        ? !balanced.contains(group.name())
        : StringUtils.startsWithIgnoreCase(url, "lb:");
  }

  private @Nullable String baseUrlProperty(HttpServiceGroup group) {
    HttpClientProperties properties =
        beans.getBean(HttpServiceClientProperties.class).get(group.name());
    return properties == null ? null : properties.getBaseUrl();
  }
}
