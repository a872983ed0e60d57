package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.Cluster;
import io.gossip.spring.service.GossipServices;
import java.lang.reflect.Modifier;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.Advisor;
import org.springframework.aop.ClassFilter;
import org.springframework.aop.MethodBeforeAdvice;
import org.springframework.aop.config.AopConfigUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.ComposablePointcut;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.context.annotation.Role;
import org.springframework.core.type.AnnotationMetadata;

/** An application with an aspect on interfaces that beans of the starter have too. */
@Tag("slow")
class OwnAspectsTest {

  @Test
  void itStartsAndItsAspectSeesTheCalls() {
    try (Cluster cluster = new Cluster()) {
      ConfigurableApplicationContext stock = cluster.web(Tracing.class, "stock");
      Cluster.awaitInstances(stock, "stock", 1);

      assertThat(stock.getBean(DiscoveryClient.class).getInstances("stock")).hasSize(1);
      assertThat(stock.getBean(ReactiveDiscoveryClient.class).getInstances("stock").toIterable())
          .hasSize(1);
      assertThat(stock.getBean(HealthEndpoint.class).healthForPath("gossip")).isNotNull();
      assertThat(Tracing.CALLED).contains("register", "getInstances", "health");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anAspectThatMatchesFinalClassesOfTheStarterLeavesThemAlone(boolean extendsClasses) {
    try (Cluster cluster = new Cluster()) {
      ConfigurableApplicationContext stock =
          cluster.web(ByName.class, "stock", "spring.aop.proxy-target-class=" + extendsClasses);
      ConfigurableApplicationContext shop = cluster.plain("shop");
      Cluster.awaitInstances(shop, "stock", 1);

      assertThat(AopUtils.isAopProxy(stock.getBean(GossipServices.class))).isFalse();
      assertThat(AopUtils.isAopProxy(stock.getBean(OrderService.class))).isTrue();
      AvailabilityChangeEvent.publish(stock, ReadinessState.REFUSING_TRAFFIC);
      Cluster.awaitInstances(shop, "stock", 0);
    }
  }

  /** Matches as {@code execution(* *..service..*(..))} and {@code bean(*Service)} do, but more. */
  @Import({OrderService.class, AutoProxies.class})
  static final class ByName {

    private ByName() {}

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static Advisor loggingAdvisor() {
      ClassFilter logged =
          type ->
              type == OrderService.class
                  || (type.getName().startsWith("io.gossip.")
                      && type != ByName.class
                      && Modifier.isFinal(type.getModifiers()));
      MethodBeforeAdvice nothing = (method, arguments, target) -> {};
      return new DefaultPointcutAdvisor(new ComposablePointcut(logged), nothing);
    }
  }

  static class OrderService {}

  /** Spring Boot does this by itself only with AspectJ, or if proxies extend classes. */
  static final class AutoProxies implements ImportBeanDefinitionRegistrar {

    @Override
    public void registerBeanDefinitions(AnnotationMetadata from, BeanDefinitionRegistry beans) {
      AopConfigUtils.registerAutoProxyCreatorIfNecessary(beans);
    }
  }

  static final class Tracing {
    static final Set<String> CALLED = ConcurrentHashMap.newKeySet();

    private Tracing() {}

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static Advisor tracingAdvisor() {
      ClassFilter traced =
          type ->
              Stream.of(
                      DiscoveryClient.class,
                      ReactiveDiscoveryClient.class,
                      ServiceRegistry.class,
                      HealthIndicator.class)
                  .anyMatch(each -> each.isAssignableFrom(type));
      MethodBeforeAdvice noting = (method, arguments, target) -> CALLED.add(method.getName());
      return new DefaultPointcutAdvisor(new ComposablePointcut(traced), noting);
    }
  }
}
