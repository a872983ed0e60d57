package io.gossip.spring.loadbalancer.clients;

import feign.Client;
import io.gossip.spring.support.beans.Declarations;
import java.util.List;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.PriorityOrdered;

/** Repeats and ends the calls of Feign to services, and leaves those to fixed hosts alone. */
public final class FeignCalls extends SpringCloudProxies implements PriorityOrdered {

  private static final String PACKAGE = "org.springframework.cloud.openfeign.loadbalancer.";

  private final ConfigurableListableBeanFactory beans;
  private final FeignHosts hosts;
  private final boolean watchesCalls;

  /** Creates the post-processor. */
  public FeignCalls(ConfigurableListableBeanFactory beans, boolean watchesCalls) {
    super(new Declarations(beans));
    this.beans = beans;
    hosts = new FeignHosts(beans);
    this.watchesCalls = watchesCalls;
  }

  /** Comes before the application's wrappers and aspects, behind which the client is not found. */
  @Override
  public int getOrder() {
    return LOWEST_PRECEDENCE;
  }

  @Override
  protected boolean isCandidate(Class<?> type) {
    return type.getName().startsWith(PACKAGE)
        && type.getName().endsWith("BlockingLoadBalancerClient");
  }

  @Override
  MethodInterceptor around(Object bean) {
    return hosts.around(
        bean, watchesCalls ? new FeignSender((Client) bean, beans) : MethodInvocation::proceed);
  }

  /** Keeps the getter for the client behind the load balancer in a native image. */
  public static final class Hints implements RuntimeHintsRegistrar {

    @Override
    public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
      for (String type :
          List.of("FeignBlockingLoadBalancerClient", "RetryableFeignBlockingLoadBalancerClient")) {
        hints
            .reflection()
            .registerTypeIfPresent(loader, PACKAGE + type, MemberCategory.INVOKE_PUBLIC_METHODS);
      }
    }
  }
}
