package io.gossip.spring.loadbalancer.clients;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.restclient.autoconfigure.RestClientBuilderConfigurer;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.gateway.server.mvc.handler.ProxyExchange;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.InterceptingClientHttpRequestFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;

/**
 * Gives each load-balanced {@code RestTemplate} and {@code RestClient} a {@link
 * WatchedRequestFactory}, and leaves all other clients alone.
 *
 * <p>A builder does not tell its request factory. So it has to be watched before it gets one, which
 * is in Spring Boot's configurer.
 */
@SuppressWarnings("removal") // Spring deprecates RestTemplate, but applications still use it
public final class RequestFactories implements BeanPostProcessor, SmartInitializingSingleton {

  private static final boolean HAS_CONFIGURER =
      isPresent("org.springframework.boot.restclient.autoconfigure.RestClientBuilderConfigurer");
  private static final boolean HAS_MVC_GATEWAY =
      isPresent("org.springframework.cloud.gateway.server.mvc.handler.ProxyExchange");

  private static final BuilderProxy WATCHING =
      new BuilderProxy(RestClient.Builder.class) {
        @Override
        @Nullable Object invoke(Object builder, Method method, Object[] arguments)
            throws Throwable {
          if (method.getName().equals("requestFactory")
              && arguments[0] instanceof ClientHttpRequestFactory factory) {
            arguments[0] = WatchedRequestFactory.of(factory);
          }
          return super.invoke(builder, method, arguments);
        }
      };

  private final ConfigurableListableBeanFactory beans;
  private final boolean isNeeded;

  /** The beans that are load-balanced builders, or build the client of a gateway. */
  private final SingletonSupplier<List<String>> balanced = SingletonSupplier.of(this::findBalanced);

  /** Creates the post-processor, which does nothing unless it is needed. */
  public RequestFactories(ConfigurableListableBeanFactory beans, boolean isNeeded) {
    this.beans = beans;
    this.isNeeded = isNeeded;
  }

  /** Comes before the spy of a test, which has to be outermost. */
  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    return isNeeded
            && bean instanceof RestClient.Builder builder
            && balanced.obtain().contains(name)
        ? WATCHING.of(builder)
        : bean;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    return isNeeded && HAS_CONFIGURER ? Configurers.watch(bean, this) : bean;
  }

  /** Spring Cloud adds its interceptor at this time too. */
  @Override
  public void afterSingletonsInstantiated() {
    if (isNeeded) {
      loadBalanced(RestTemplate.class)
          .filter(beans::isSingleton)
          .forEach(name -> watch(beans.getBean(name, RestTemplate.class)));
    }
  }

  /** Returns what a load-balanced client gets in place of its request factory. */
  ClientHttpRequestFactory watched(ClientHttpRequestFactory factory) {
    return isNeeded ? WatchedRequestFactory.of(factory) : factory;
  }

  private static void watch(RestTemplate template) {
    ClientHttpRequestFactory factory = template.getRequestFactory();
    if (!template.getInterceptors().isEmpty()
        && factory instanceof InterceptingClientHttpRequestFactory intercepting) {
      factory = intercepting.getDelegate();
    }
    // A mock has no factory. One that buffers is made anew each time, and takes each body at once.
    if (factory != null && template.getBufferingPredicate() == null) {
      template.setRequestFactory(WatchedRequestFactory.of(factory));
    }
  }

  private List<String> findBalanced() {
    List<String> names = new ArrayList<>(loadBalanced(RestClient.Builder.class).toList());
    if (HAS_MVC_GATEWAY) {
      names.addAll(List.of(beans.getBeanNamesForType(ProxyExchange.class, true, false)));
    }
    return names;
  }

  private Stream<String> loadBalanced(Class<?> type) {
    return Stream.of(beans.getBeanNamesForType(type, true, false))
        .filter(name -> beans.findAnnotationOnBean(name, LoadBalanced.class, false) != null);
  }

  private static boolean isPresent(String type) {
    return ClassUtils.isPresent(type, RequestFactories.class.getClassLoader());
  }

  /** A separate class, because the configurer may be missing. */
  private static final class Configurers {

    static Object watch(Object bean, RequestFactories owner) {
      if (bean.getClass() != RestClientBuilderConfigurer.class
          || owner.balanced.obtain().isEmpty()) {
        return bean;
      }
      RestClientBuilderConfigurer boot = (RestClientBuilderConfigurer) bean;
      return new RestClientBuilderConfigurer() {
        @Override
        public RestClient.Builder configure(RestClient.Builder builder) {
          boolean isBalanced =
              owner.balanced.obtain().stream().anyMatch(owner.beans::isCurrentlyInCreation);
          return boot.configure(isBalanced ? (RestClient.Builder) WATCHING.of(builder) : builder);
        }
      };
    }
  }

  /** Keeps the proxy of the builder in a native image. */
  public static final class Hints implements RuntimeHintsRegistrar {

    /** Creates the hints. */
    public Hints() {}

    @Override
    public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
      WATCHING.register(hints);
    }
  }
}
