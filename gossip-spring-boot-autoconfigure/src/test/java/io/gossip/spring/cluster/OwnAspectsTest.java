package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.Cluster;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.aop.Advisor;
import org.springframework.aop.ClassFilter;
import org.springframework.aop.MethodBeforeAdvice;
import org.springframework.aop.support.ComposablePointcut;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Role;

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
