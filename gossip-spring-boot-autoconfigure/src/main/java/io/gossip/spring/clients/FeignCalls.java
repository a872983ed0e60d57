package io.gossip.spring.clients;

import io.gossip.spring.beans.Declarations;
import java.util.Objects;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.ProxyMethodInvocation;

/** Repeats and ends the calls of Feign. */
public final class FeignCalls extends SpringCloudProxies {

  private static final String PACKAGE = "org.springframework.cloud.openfeign.loadbalancer.";

  /** Creates the post-processor, which does nothing unless it is needed. */
  public FeignCalls(Declarations declarations, boolean isNeeded) {
    super(declarations, isNeeded);
  }

  @Override
  protected boolean isCandidate(Class<?> type) {
    return type.getName().startsWith(PACKAGE)
        && type.getName().endsWith("BlockingLoadBalancerClient");
  }

  @Override
  MethodInterceptor around(Object bean) {
    return call -> {
      if (!call.getMethod().getName().equals("execute")) {
        return call.proceed();
      }
      try (BlockingAttempts attempts = BlockingAttempts.open()) {
        Object response =
            attempts.send(
                () ->
                    Objects.requireNonNull(
                        ((ProxyMethodInvocation) call).invocableClone().proceed()));
        return WatchedFeignBody.addTo(response, attempts.last());
      }
    };
  }
}
