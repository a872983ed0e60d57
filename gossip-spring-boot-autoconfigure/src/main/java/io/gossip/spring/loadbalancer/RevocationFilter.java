package io.gossip.spring.loadbalancer;

import io.gossip.GossipNode;
import io.gossip.spring.service.RevocationsInUse;
import io.gossip.spring.support.beans.ProxyingPostProcessor;
import java.util.Arrays;
import java.util.List;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.NativeDetector;
import org.springframework.util.ClassUtils;

/**
 * Removes revoked instances from each list of the load balancer, if revocation is in use. A list
 * with health checks or a cache, or the list of another registry, would keep them.
 */
final class RevocationFilter extends ProxyingPostProcessor implements InitializingBean {

  private static final Logger log = LoggerFactory.getLogger(RevocationFilter.class);

  private final GenericApplicationContext context;

  /** The name of the list that has no proxy, because the application may inject it by its class. */
  private volatile @Nullable String kept;

  RevocationFilter(GenericApplicationContext context) {
    this.context = context;
  }

  /**
   * Leaves the application's list as it is if it is declared with a class that no proxy can extend,
   * as is usual in Kotlin. Load balancers ask for the primary list, so that one is filtered.
   */
  @Override
  public void afterPropertiesSet() {
    if (Boolean.getBoolean(AbstractAotProcessor.AOT_PROCESSING)) {
      return; // only the running application knows whether revocation is in use
    }
    List<String> lists =
        Arrays.stream(context.getBeanNamesForType(ServiceInstanceListSupplier.class, true, false))
            .filter(context::containsBeanDefinition)
            .toList();
    List<String> own = lists.stream().filter(this::isPlain).toList();
    Class<?> type = own.size() == 1 ? context.getType(own.get(0), false) : null;
    if (type == null || type.isInterface() || canBeExtended(type) || !isInUse()) {
      return;
    }
    String name = own.get(0);
    kept = name;
    if (lists.stream().noneMatch(each -> context.getBeanDefinition(each).isPrimary())) {
      context.registerBean(
          "gossipListWithoutRevoked",
          WithoutRevoked.class,
          () -> filtered(context.getBean(name)),
          definition -> definition.setPrimary(true));
    }
    log.warn(
        "Code that injects the list '{}' by its class or name sees revoked instances, because no"
            + " proxy can extend {}. Inject ServiceInstanceListSupplier instead, or make the class"
            + " and its methods non-final",
        name,
        type.getName());
  }

  private boolean isPlain(String name) {
    BeanDefinition definition = context.getBeanDefinition(name);
    return !definition.isPrimary() && !definition.isFallback();
  }

  @Override
  protected boolean isCandidate(Class<?> type) {
    return ServiceInstanceListSupplier.class.isAssignableFrom(type) && type != WithoutRevoked.class;
  }

  @Override
  protected @Nullable MethodInterceptor interceptor(Object bean, String name) {
    Object list = bean instanceof WeightedList weighted ? weighted.getDelegate() : bean;
    boolean isCurrent =
        list instanceof GossipServiceInstanceListSupplier ours
            && ours.getDelegate() instanceof EmptySupplier;
    if (isCurrent || name.equals(kept) || !isInUse()) {
      return null;
    }
    WithoutRevoked filtered = filtered(bean);
    return call -> {
      List<Class<?>> parameters = List.of(call.getMethod().getParameterTypes());
      boolean isGet = call.getMethod().getName().equals("get");
      if (isGet && parameters.isEmpty()) {
        return filtered.get();
      }
      return isGet && parameters.equals(List.of(Request.class))
          ? filtered.get((Request<?>) call.getArguments()[0])
          : call.proceed();
    };
  }

  @Override
  protected Object withoutSubclass(Object bean, String name, MethodInterceptor interceptor) {
    return NativeDetector.inNativeImage() // which has no proxy for these interfaces
        ? filtered(bean)
        : interfaceProxy(bean, interceptor, ClassUtils.getAllInterfaces(bean));
  }

  private boolean isInUse() {
    return context.getBeanProvider(RevocationsInUse.class).getIfAvailable() != null;
  }

  private WithoutRevoked filtered(Object list) {
    return new WithoutRevoked(
        (ServiceInstanceListSupplier) list, context.getBean(GossipNode.class));
  }
}
