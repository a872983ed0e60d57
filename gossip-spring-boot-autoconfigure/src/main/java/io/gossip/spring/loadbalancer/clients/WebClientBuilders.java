package io.gossip.spring.loadbalancer.clients;

import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.web.reactive.function.client.WebClient;

/**
 * Gives each load-balanced {@code WebClient} a {@link LastFilter}. That is needed without repeats
 * too: it tells an upload that breaks off from a failure of the instance.
 */
public final class WebClientBuilders implements BeanPostProcessor {

  private static final BuilderProxy FILTERING =
      new BuilderProxy(WebClient.Builder.class, WebClient.class) {
        @Override
        @Nullable Object invoke(Object target, Method method, Object[] arguments) throws Throwable {
          return method.getName().equals("build")
              ? LastFilter.addTo(((WebClient.Builder) target).clone()).build()
              : super.invoke(target, method, arguments);
        }
      };

  private final ConfigurableListableBeanFactory beans;

  /** Creates the post-processor. */
  public WebClientBuilders(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
  }

  /** Comes before the spy of a test, which has to be outermost. */
  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    return bean instanceof WebClient.Builder
            && beans.containsBeanDefinition(name)
            && beans.findAnnotationOnBean(name, LoadBalanced.class, false) != null
        ? FILTERING.of(bean)
        : bean;
  }

  /** Keeps both proxies in a native image. */
  public static final class Hints implements RuntimeHintsRegistrar {

    /** Creates the hints. */
    public Hints() {}

    @Override
    public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
      FILTERING.register(hints);
    }
  }
}
