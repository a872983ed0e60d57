package io.gossip.spring.lifecycle;

import io.gossip.spring.support.beans.ProxyingPostProcessor;
import java.util.function.BooleanSupplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.http.client.ReactorResourceFactory;

/**
 * Lets the loops and connections of Reactor Netty end {@link AfterLastBean}. Spring would end them
 * before it waits for jobs and destroys the beans, whose calls would then fail.
 *
 * <p>A stop of the context that is no close, as before a checkpoint, still ends them in their
 * phase.
 */
public final class LastingReactorLoops extends ProxyingPostProcessor {

  private final AfterLastBean last;
  private final BooleanSupplier isClosing;

  /** Creates the post-processor. */
  public LastingReactorLoops(AfterLastBean last, BooleanSupplier isClosing) {
    this.last = last;
    this.isClosing = isClosing;
  }

  @Override
  protected boolean isCandidate(Class<?> type) {
    return ReactorResourceFactory.class.isAssignableFrom(type);
  }

  @Override
  protected MethodInterceptor interceptor(Object bean, String name) {
    return call -> {
      if (call.getMethod().getName().equals("stop")
          && call.getArguments().length == 1
          && call.getArguments()[0] instanceof Runnable nextPhase
          && isClosing.getAsBoolean()) {
        last.add(((ReactorResourceFactory) bean)::stop);
        nextPhase.run();
        return null;
      }
      return call.proceed();
    };
  }

  @Override
  protected Object withoutSubclass(Object bean, String name, MethodInterceptor interceptor) {
    return bean;
  }
}
