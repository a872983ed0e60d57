package io.gossip.spring.loadbalancer.clients;

import io.gossip.spring.support.beans.Declarations;
import io.gossip.spring.support.beans.ProxyingPostProcessor;
import java.util.Arrays;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;

/** Gives a proxy to some beans that Spring Cloud declares. Those of the application stay. */
abstract class SpringCloudProxies extends ProxyingPostProcessor {

  private final Declarations declarations;

  SpringCloudProxies(Declarations declarations) {
    this.declarations = declarations;
  }

  /** Returns what the proxy of a bean does. */
  abstract MethodInterceptor around(Object bean);

  @Override
  protected final @Nullable MethodInterceptor interceptor(Object bean, String name) {
    if (!declarations.isSpringClouds(name)) {
      return null;
    }
    MethodInterceptor around = around(bean);
    // No real call lacks an argument, but one does that stubs or verifies a spy in a test.
    return call ->
        Arrays.asList(call.getArguments()).contains(null) ? call.proceed() : around.invoke(call);
  }

  @Override
  protected final Object withoutSubclass(Object bean, String name, MethodInterceptor interceptor) {
    return bean; // its calls are neither repeated nor ended
  }
}
