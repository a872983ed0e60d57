package io.gossip.spring.support.guest;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.beans.factory.support.AutowireCandidateResolver;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.ContextAnnotationAutowireCandidateResolver;
import org.springframework.util.ClassUtils;

/**
 * Lets an application inject its interceptors and filters for HTTP clients by their interface.
 * Those of Spring Cloud's load balancer have the same interfaces, and one is primary. They would
 * replace the application's own or join its lists, and take each host for a service.
 *
 * <p>They are still injected by their class, name or qualifier, and where one bean is required and
 * there is no other. The flags of a bean definition cannot say that, so this takes a resolver.
 */
final class OwnInterceptors
    implements ApplicationContextInitializer<ConfigurableApplicationContext> {

  private static final String LOAD_BALANCER = "org.springframework.cloud.client.loadbalancer.";
  private static final Set<String> INTERFACES =
      Set.of(
          "org.springframework.http.client.ClientHttpRequestInterceptor",
          "org.springframework.web.reactive.function.client.ExchangeFilterFunction");

  /** Their starters bring the load balancer, so the application may rely on getting its beans. */
  private static final List<String> REGISTRY_CLIENTS =
      List.of(
          "org.springframework.cloud.netflix.eureka.EurekaDiscoveryClient",
          "org.springframework.cloud.consul.discovery.ConsulDiscoveryClient",
          "org.springframework.cloud.zookeeper.discovery.ZookeeperDiscoveryClient");

  @Override
  public void initialize(ConfigurableApplicationContext context) {
    ClassLoader loader = context.getClassLoader();
    if (REGISTRY_CLIENTS.stream().anyMatch(name -> ClassUtils.isPresent(name, loader))) {
      return;
    }
    // Not earlier: for lazy repositories Spring Data replaces the resolver, but only Spring's own.
    context.addBeanFactoryPostProcessor(factory -> {
      if (factory instanceof DefaultListableBeanFactory beans
          && beans.getAutowireCandidateResolver()
              instanceof ContextAnnotationAutowireCandidateResolver original) {
        beans.setAutowireCandidateResolver(around(original, beans));
      }
    });
  }

  private static AutowireCandidateResolver around(
      ContextAnnotationAutowireCandidateResolver original, ListableBeanFactory beans) {
    return new NarrowedResolver(
        original, (bean, point) -> isUnwanted(bean, point, beans) && !original.hasQualifier(point));
  }

  private static boolean isUnwanted(
      String bean, DependencyDescriptor point, ListableBeanFactory beans) {
    Class<?> type = point.getDependencyType();
    if (!INTERFACES.contains(type.getName())
        || !isOfLoadBalancer(bean, beans)
        || bean.equals(point.getDependencyName())) {
      return false;
    }
    boolean requiresOne = point.isRequired() && point.getDeclaredType() == type;
    return !requiresOne
        || Stream.of(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type))
            .anyMatch(other -> !isOfLoadBalancer(other, beans));
  }

  private static boolean isOfLoadBalancer(String bean, ListableBeanFactory beans) {
    Class<?> type = beans.containsBean(bean) ? beans.getType(bean, false) : null;
    return type != null && type.getName().startsWith(LOAD_BALANCER);
  }
}
