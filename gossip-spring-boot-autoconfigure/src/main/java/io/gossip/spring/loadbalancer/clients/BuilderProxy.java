package io.gossip.spring.loadbalancer.clients;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;

/**
 * Stands for the builder of an HTTP client, and for each builder that comes from it. It is a proxy,
 * because the interfaces gain methods from one version of Spring to the next.
 */
abstract class BuilderProxy {

  private record Handler(BuilderProxy kind, Object target) implements InvocationHandler {

    @Override
    @SuppressWarnings({"unchecked", "ReferenceEquality"}) // as declared; a builder returns itself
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
      Object result = kind.invoke(target, method, arguments);
      if (result == target) {
        return proxy;
      }
      return result == null ? null : kind.of(result);
    }
  }

  private final List<Class<?>> types;

  /** Takes the interface of the builder, and of anything that can be made a builder again. */
  BuilderProxy(Class<?>... types) {
    this.types = List.of(types);
  }

  /** Passes a call on to the real builder or client. */
  @Nullable Object invoke(Object target, Method method, Object[] arguments) throws Throwable {
    return AopUtils.invokeJoinpointUsingReflection(target, method, arguments);
  }

  /** Returns a proxy, or the object itself if it is one already or has none of the interfaces. */
  final Object of(Object target) {
    if (Proxy.isProxyClass(target.getClass())
        && Proxy.getInvocationHandler(target) instanceof Handler) {
      return target;
    }
    for (Class<?> type : types) {
      if (type.isInstance(target)) {
        return Proxy.newProxyInstance(
            type.getClassLoader(), new Class<?>[] {type}, new Handler(this, target));
      }
    }
    return target;
  }

  /** Keeps the proxies in a native image. */
  final void register(RuntimeHints hints) {
    for (Class<?> type : types) {
      hints.proxies().registerJdkProxy(type);
      hints.reflection().registerType(type, MemberCategory.INVOKE_PUBLIC_METHODS);
    }
  }
}
