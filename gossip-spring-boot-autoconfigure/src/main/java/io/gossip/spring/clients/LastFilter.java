package io.gossip.spring.clients;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.web.reactive.function.client.ExchangeFilterFunction;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Mono;

/**
 * Gives each load-balanced {@code WebClient} a last filter, which shows a {@link WebClientRequest}
 * what the connector gets. An earlier filter could not know that, because the next one may make a
 * new request.
 */
public final class LastFilter implements BeanPostProcessor {

  private static final ExchangeFilterFunction FILTER =
      (request, connector) ->
          Mono.deferContextual(
              context ->
                  connector.exchange(
                      context.hasKey(WebClientRequest.class)
                          ? context.get(WebClientRequest.class).watch(request)
                          : request));

  /** A builder, or a client that can be made a builder again. */
  private record KeptLast(Object target) implements InvocationHandler {

    static <T> T of(Class<T> type, T target) {
      return Proxy.isProxyClass(target.getClass())
              && Proxy.getInvocationHandler(target) instanceof KeptLast
          ? target
          : type.cast(
              Proxy.newProxyInstance(
                  type.getClassLoader(), new Class<?>[] {type}, new KeptLast(target)));
    }

    @Override
    @SuppressWarnings({"unchecked", "ReferenceEquality"}) // as declared; a builder returns itself
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] given)
        throws Throwable {
      Object[] arguments = given == null ? new Object[0] : given;
      switch (method.getName()) {
        case "equals" -> {
          return proxy == arguments[0];
        }
        case "apply" -> {
          ((Consumer<Object>) arguments[0]).accept(proxy);
          return proxy;
        }
        case "build" -> {
          return of(WebClient.class, addTo(((WebClient.Builder) target).clone()).build());
        }
        default -> {
          Object result = AopUtils.invokeJoinpointUsingReflection(target, method, arguments);
          if (result == target) {
            return proxy;
          }
          return result instanceof WebClient.Builder copy
              ? of(WebClient.Builder.class, copy)
              : result;
        }
      }
    }
  }

  private final ConfigurableListableBeanFactory beans;

  /** Creates the post-processor. */
  public LastFilter(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
  }

  /** Adds the filter to a builder that gets no further ones. */
  static WebClient.Builder addTo(WebClient.Builder builder) {
    return builder.filters(
        all -> {
          all.remove(FILTER);
          all.add(FILTER);
        });
  }

  /** Comes before the spy of a test, which has to be outermost. */
  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    return bean instanceof WebClient.Builder builder
            && beans.containsBeanDefinition(name)
            && beans.findAnnotationOnBean(name, LoadBalanced.class, false) != null
        ? KeptLast.of(WebClient.Builder.class, builder)
        : bean;
  }

  /** Keeps both proxies in a native image. */
  public static final class Hints implements RuntimeHintsRegistrar {

    /** Creates the hints. */
    public Hints() {}

    @Override
    public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
      for (Class<?> type : new Class<?>[] {WebClient.class, WebClient.Builder.class}) {
        hints.proxies().registerJdkProxy(type);
        hints.reflection().registerType(type, MemberCategory.INVOKE_PUBLIC_METHODS);
      }
    }
  }
}
