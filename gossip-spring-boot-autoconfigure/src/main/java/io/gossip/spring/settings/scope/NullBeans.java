package io.gossip.spring.settings.scope;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.springframework.beans.factory.config.Scope;

/**
 * The beans of a scope whose method has returned {@code null}. They must not wait for their wave: a
 * caller may already see the switch that promises them. Thread-safe.
 */
final class NullBeans {
  private final Scope scope;

  /** What Spring keeps in the place of each bean. */
  private final Map<String, Object> markers = new ConcurrentHashMap<>();

  NullBeans(Scope scope) {
    this.scope = scope;
  }

  void addIfNull(String name, Object bean) {
    if (bean.getClass().getName().equals("org.springframework.beans.factory.support.NullBean")) {
      markers.put(name, bean);
    }
  }

  void forget(String name) {
    markers.remove(name);
  }

  /** Takes an outdated one out of the scope, so that it is built again. */
  @SuppressWarnings("ReferenceEquality") // a later marker may be equal
  void dropIf(String name, Predicate<String> isOutdated) {
    Object marker = markers.get(name);
    if (marker != null && isOutdated.test(name)) {
      synchronized (marker) { // A second caller must not remove what the first one has built.
        if (markers.get(name) == marker) {
          scope.remove(name);
          markers.remove(name, marker);
        }
      }
    }
  }
}
