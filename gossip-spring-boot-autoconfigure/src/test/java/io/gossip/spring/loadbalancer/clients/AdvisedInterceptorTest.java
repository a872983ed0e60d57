package io.gossip.spring.loadbalancer.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;

import io.gossip.spring.support.beans.Declarations;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.springframework.aop.MethodBeforeAdvice;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.client.loadbalancer.LoadBalancerAutoConfiguration;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerInterceptor;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.mock.http.client.MockClientHttpResponse;
import org.springframework.web.client.RestClient;

class AdvisedInterceptorTest {

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  AopAutoConfiguration.class, LoadBalancerAutoConfiguration.class))
          .withUserConfiguration(Application.class)
          .withPropertyValues("spring.cloud.loadbalancer.retry.enabled=false");

  @Test
  void anAspectOnSpringCloudsInterceptorSeesItsCalls() {
    runner
        .withBean(
            Counter.class, Counter::new, bean -> bean.setRole(BeanDefinition.ROLE_INFRASTRUCTURE))
        .run(context -> {
          assertThat(call(context)).isEqualTo(HttpStatus.ACCEPTED);
          assertThat(context.getBean(Counter.class).calls).hasValue(1);
        });
  }

  @Test
  void withoutAnAspectNoClassIsGenerated() {
    runner.run(context -> {
      assertThat(call(context)).isEqualTo(HttpStatus.ACCEPTED);
      assertThat(context.getBean(LoadBalancerInterceptor.class))
          .isExactlyInstanceOf(WatchedLoadBalancerInterceptor.class);
    });
  }

  private static HttpStatusCode call(ApplicationContext context) {
    return RestClient.builder()
        .requestInterceptor(context.getBean(LoadBalancerInterceptor.class))
        .build()
        .get()
        .uri("http://stock/")
        .retrieve()
        .toBodilessEntity()
        .getStatusCode();
  }

  /** Matches as the pointcut {@code within(LoadBalancerInterceptor)} does. */
  static final class Counter extends StaticMethodMatcherPointcutAdvisor {
    private static final long serialVersionUID = 1;

    final AtomicInteger calls = new AtomicInteger();

    Counter() {
      setAdvice((MethodBeforeAdvice) (method, arguments, target) -> calls.incrementAndGet());
    }

    @Override
    public boolean matches(Method method, Class<?> type) {
      return AopUtils.getMostSpecificMethod(method, type).getDeclaringClass()
          == LoadBalancerInterceptor.class;
    }
  }

  static class Application {

    @Bean
    static RestClientCalls calls(ConfigurableListableBeanFactory beans) {
      return new RestClientCalls(new Declarations(beans));
    }

    @Bean
    LoadBalancerClient balancer() throws IOException {
      LoadBalancerClient balancer = mock(LoadBalancerClient.class);
      doReturn(new MockClientHttpResponse(new byte[0], HttpStatus.ACCEPTED))
          .when(balancer)
          .execute(eq("stock"), any());
      return balancer;
    }
  }
}
