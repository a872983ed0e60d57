package io.gossip.spring.otherregistry.instances;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Spring's locks that a request to another registry may need, because a client such as Eureka's is
 * created at its first use. A thread that holds one cannot leave the request to another thread.
 */
public final class BeanLocks {

  static final BeanLocks NONE = new BeanLocks(null);

  private final @Nullable ConfigurableListableBeanFactory beans;
  private final Thread creator = Thread.currentThread();
  private boolean hasCreatedClient;

  /** Creates it in the thread that creates the beans of this factory. */
  public BeanLocks(@Nullable ConfigurableListableBeanFactory beans) {
    this.beans = beans;
  }

  /**
   * Returns whether the start still creates post-processors, or the web server and its filters.
   * Only afterwards does Spring let other threads pass the lock for singletons.
   */
  boolean areHeldByStart() {
    return beans != null && !beans.isConfigurationFrozen();
  }

  /** Eureka's client looks its own server up if the application's builder is load-balanced. */
  boolean areHeldByCurrentThread() {
    return (areHeldByStart() && creator.equals(Thread.currentThread()))
        || (beans != null && beans.isCurrentlyInCreation(EurekaRefresh.CLIENT));
  }

  /**
   * Creates Eureka's client now if this is the thread of the start, which would do that soon
   * anyway. Another thread would have to create the client's beans without the lock.
   */
  void createClientInStart() {
    if (beans == null || !creator.equals(Thread.currentThread()) || hasCreatedClient) {
      return;
    }
    hasCreatedClient = true;
    if (beans.containsBean(EurekaRefresh.CLIENT) && !areHeldByCurrentThread()) {
      try {
        awaitEndOfRefresh();
        beans.getBean(EurekaRefresh.CLIENT);
      } catch (BeansException e) { // the request meets it again, and reports it
        LoggerFactory.getLogger(BeanLocks.class).debug("Eureka's client cannot be created yet", e);
      }
    }
  }

  void awaitEndOfRefresh() {
    if (beans != null) {
      EurekaRefresh.awaitEnd(beans);
    }
  }
}
