package io.gossip.spring.otherregistry.instances;

import java.lang.reflect.Method;
import java.util.concurrent.locks.ReadWriteLock;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.beans.factory.config.Scope;
import org.springframework.util.ReflectionUtils;

/**
 * The seconds in which a refresh shuts Eureka's client down. A request in this time would create
 * the next client too early: it would register, and the old one would then remove that entry.
 */
public final class EurekaRefresh {

  static final String CLIENT = "scopedTarget.eurekaClient";

  private EurekaRefresh() {}

  /**
   * Waits if the client is being shut down. Only the scope's lock shows that, and the client's
   * proxy takes it too late, when it has created its target.
   */
  @SuppressWarnings("LockNotBeforeTry") // nothing runs under the lock
  public static void awaitEnd(ConfigurableBeanFactory beans) {
    Scope scope = beans.getRegisteredScope("refresh");
    if (scope == null || !beans.containsBean(CLIENT)) {
      return;
    }
    Method getLock = ReflectionUtils.findMethod(scope.getClass(), "getLock", String.class);
    if (getLock != null
        && getLock.trySetAccessible()
        && ReflectionUtils.invokeMethod(getLock, scope, CLIENT) instanceof ReadWriteLock lock) {
      lock.readLock().lock();
      lock.readLock().unlock();
    }
  }
}
