package io.gossip.spring.clients;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.web.client.RestClient;

/**
 * A builder that makes each request factory that it gets a {@link WatchedRequestFactory}. It is a
 * proxy, because the interface gains methods from one version of Spring to the next.
 */
final class WatchingBuilder implements InvocationHandler {

  private final RestClient.Builder builder;

  private WatchingBuilder(RestClient.Builder builder) {
    this.builder = builder;
  }

  static RestClient.Builder of(RestClient.Builder builder) {
    return Proxy.isProxyClass(builder.getClass())
            && Proxy.getInvocationHandler(builder) instanceof WatchingBuilder
        ? builder
        : (RestClient.Builder)
            Proxy.newProxyInstance(
                RestClient.Builder.class.getClassLoader(),
                new Class<?>[] {RestClient.Builder.class},
                new WatchingBuilder(builder));
  }

  @Override
  @SuppressWarnings({
    "unchecked",
    "ReferenceEquality"
  }) // as the interface declares; it returns itself
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] given)
      throws Throwable {
    Object[] arguments = given == null ? new Object[0] : given;
    if (method.getName().equals("equals")) {
      return proxy == arguments[0];
    }
    if (method.getName().equals("apply")) {
      ((Consumer<Object>) arguments[0]).accept(proxy);
      return proxy;
    }
    if (arguments.length == 1
        && arguments[0] instanceof ClientHttpRequestFactory factory
        && method.getName().equals("requestFactory")) {
      arguments[0] = WatchedRequestFactory.of(factory);
    }
    Object result = AopUtils.invokeJoinpointUsingReflection(builder, method, arguments);
    if (result == builder) {
      return proxy;
    }
    return result instanceof RestClient.Builder copy ? of(copy) : result;
  }
}
