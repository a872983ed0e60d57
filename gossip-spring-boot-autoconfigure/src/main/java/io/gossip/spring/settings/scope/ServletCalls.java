package io.gossip.spring.settings.scope;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Repeats for new instances of a filter or servlet what its container does only once. Thread-safe.
 */
final class ServletCalls {

  private record Init(Method method, @Nullable Object config) {}

  private final Map<String, Init> byBean = new ConcurrentHashMap<>();

  /** Keeps a call if it is the container's {@code init}. */
  void note(String name, MethodInvocation call) {
    Method method = call.getMethod();
    if (method.getName().equals("init")
        && method.getParameterCount() == 1
        && method
            .getParameterTypes()[0]
            .getName()
            .matches("jakarta\\.servlet\\.(Filter|Servlet)Config")) {
      byBean.put(name, new Init(method, call.getArguments()[0]));
    }
  }

  boolean isInContainer(String name) {
    return byBean.containsKey(name);
  }

  void init(String name, Object bean) {
    Init init = byBean.get(name);
    if (init != null) {
      call(init.method, bean, init.config);
    }
  }

  /** Spring calls the same method of a {@link DisposableBean}. */
  void destroy(String name, Object bean) {
    Method destroy =
        isInContainer(name) && !(bean instanceof DisposableBean)
            ? ClassUtils.getMethodIfAvailable(bean.getClass(), "destroy")
            : null;
    if (destroy != null) {
      call(destroy, bean);
    }
  }

  private static void call(Method method, Object bean, @Nullable Object... arguments) {
    ReflectionUtils.makeAccessible(method);
    ReflectionUtils.invokeMethod(method, bean, arguments);
  }
}
