package io.gossip.spring.support.beans;

import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.beans.factory.config.SmartInstantiationAwareBeanPostProcessor;
import org.springframework.util.ClassUtils;

/**
 * Gives some beans a proxy that extends their class. So they can be injected and cast as before,
 * and Spring finds all their callbacks.
 */
public abstract class ProxyingPostProcessor implements SmartInstantiationAwareBeanPostProcessor {

  private static final Logger log = LoggerFactory.getLogger(ProxyingPostProcessor.class);

  /** The beans that got their proxy before they were initialized, in a circular reference. */
  private final Map<String, Object> proxiedEarly = new ConcurrentHashMap<>();

  /** Creates the post-processor. */
  protected ProxyingPostProcessor() {}

  /** Returns whether a bean of this class may need a proxy. */
  protected abstract boolean isCandidate(Class<?> type);

  /** Returns what the proxy of a candidate does; {@code null} if the bean needs none. */
  protected abstract @Nullable MethodInterceptor interceptor(Object bean, String name);

  /** Returns what stands for a bean whose class cannot be extended. */
  protected abstract Object withoutSubclass(
      Object bean, String name, MethodInterceptor interceptor);

  /** Returns a proxy for which no class has to be generated; {@code null} if there is none. */
  protected @Nullable Object writtenProxy(Object bean) {
    return null;
  }

  /** Generates the class of the proxy when the application is built ahead of time. */
  @Override
  public final Class<?> determineBeanType(Class<?> type, String name) {
    return isCandidate(type) && canBeExtended(type)
        ? subclassFactory(type, MethodInvocation::proceed).getProxyClass(type.getClassLoader())
        : type;
  }

  @Override
  public final Object getEarlyBeanReference(Object bean, String name) {
    if (isCandidate(bean.getClass())) {
      proxiedEarly.put(name, bean);
    }
    return proxyIfNeeded(bean, name);
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // a bean may have any equals
  public final Object postProcessAfterInitialization(Object bean, String name) {
    return proxiedEarly.remove(name) == bean ? bean : proxyIfNeeded(bean, name);
  }

  private Object proxyIfNeeded(Object bean, String name) {
    Class<?> type = bean.getClass();
    // The target of a scoped proxy comes here by itself.
    MethodInterceptor interceptor =
        isCandidate(type) && !(bean instanceof ScopedObject) ? interceptor(bean, name) : null;
    if (interceptor == null) {
      return bean;
    }
    Object written = writtenProxy(bean);
    if (written != null) {
      return written;
    }
    if (canBeExtended(type)) {
      try {
        ProxyFactory factory = subclassFactory(type, interceptor);
        factory.setTarget(bean);
        return factory.getProxy(type.getClassLoader());
      } catch (RuntimeException e) { // a native image has only the class that the method declares
        log.debug("The class of bean '{}' cannot be extended", name, e);
      }
    }
    return withoutSubclass(bean, name, interceptor);
  }

  /** Returns whether a proxy can extend a class. A final method would run on its empty fields. */
  protected static boolean canBeExtended(Class<?> type) {
    return !type.isInterface()
        && !Modifier.isFinal(type.getModifiers())
        && Arrays.stream(ClassUtils.getUserClass(type).getMethods())
            .noneMatch(method ->
                method.getDeclaringClass() != Object.class
                    && Modifier.isFinal(method.getModifiers()));
  }

  /** Returns a proxy that has only these interfaces of the bean. */
  protected static Object interfaceProxy(
      Object bean, MethodInterceptor interceptor, Class<?>... interfaces) {
    ProxyFactory factory = new ProxyFactory(interfaces);
    factory.setTarget(bean);
    factory.addAdvice(interceptor);
    return factory.getProxy(bean.getClass().getClassLoader());
  }

  private static ProxyFactory subclassFactory(Class<?> type, MethodInterceptor interceptor) {
    ProxyFactory factory = new ProxyFactory();
    factory.setTargetClass(type);
    factory.setProxyTargetClass(true);
    factory.addAdvice(new Advice(interceptor));
    return factory;
  }

  /** Spring generates a class for each class of advice, so all proxies have this one. */
  private record Advice(MethodInterceptor interceptor) implements MethodInterceptor {

    @Override
    public @Nullable Object invoke(MethodInvocation call) throws Throwable {
      return interceptor.invoke(call);
    }
  }
}
