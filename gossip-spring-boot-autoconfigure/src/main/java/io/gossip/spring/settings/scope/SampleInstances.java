package io.gossip.spring.settings.scope;

import io.gossip.spring.settings.live.ConnectionTrial;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;

/**
 * Tries new values on an instance that stays out of the scope. That can take seconds, as for a data
 * source, in which calls go on with the present instance. Thread-safe.
 */
final class SampleInstances {
  private final BeanFactory factory;
  private final Set<Creation> inCreation = ConcurrentHashMap.newKeySet();
  private final Map<Creation, Runnable> destructions = new ConcurrentHashMap<>();
  private final Map<String, Object> successors = new ConcurrentHashMap<>();

  SampleInstances(BeanFactory factory) {
    this.factory = factory;
  }

  /** Builds a sample, and throws if that fails or a data source gets no connection. */
  void build(String name) {
    Creation sample = Creation.inThisThread(name);
    inCreation.add(sample);
    try {
      Object bean = factory.getBean(name);
      ConnectionTrial.run(bean);
      if (!destructions.containsKey(sample)) {
        successors.put(name, bean);
      }
    } finally {
      inCreation.remove(sample);
      Runnable destruction = destructions.remove(sample);
      if (destruction != null) {
        destruction.run();
      }
    }
  }

  /** Returns whether this thread is creating a sample of the bean. */
  boolean isCreating(String name) {
    return !inCreation.isEmpty() && inCreation.contains(Creation.inThisThread(name));
  }

  /** Notes how to destroy the sample that this thread is creating. */
  void register(String name, Runnable destruction) {
    destructions.put(Creation.inThisThread(name), destruction);
  }

  /**
   * Hands out a sample that cannot be closed. It must become the next instance, or its connections
   * would stay open for nothing.
   */
  @Nullable Object takeSuccessor(String name) {
    return successors.remove(name);
  }
}
