package io.gossip.spring.settings.scope;

import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/** The instances that each bean has had, as long as something still refers to them. Thread-safe. */
final class InstanceHistory {

  private static final boolean HAS_TRANSACTIONS =
      ClassUtils.isPresent(
          "org.springframework.transaction.support.TransactionSynchronizationManager",
          InstanceHistory.class.getClassLoader());

  /** The newest comes first. */
  private final Map<String, List<WeakReference<Object>>> byName = new ConcurrentHashMap<>();

  void add(String name, Object bean) {
    byName.merge(
        name,
        List.of(new WeakReference<>(bean)),
        (older, newest) ->
            Stream.concat(newest.stream(), older.stream())
                .filter(each -> !each.refersTo(null))
                .toList());
  }

  @Nullable Object newest(String name) {
    return byName.getOrDefault(name, List.of()).stream()
        .findFirst()
        .map(WeakReference::get)
        .orElse(null);
  }

  List<Object> former(String name) {
    return byName.getOrDefault(name, List.of()).stream()
        .skip(1)
        .flatMap(each -> Stream.ofNullable(each.get()))
        .toList();
  }

  /**
   * Returns the instance with which the transaction of this thread has begun. Spring finds its
   * connection by that instance; with another one, statements would run outside the transaction.
   */
  @Nullable Object inTransaction(String name) {
    if (HAS_TRANSACTIONS) {
      for (Object resource : TransactionSynchronizationManager.getResourceMap().keySet()) {
        if (byName.getOrDefault(name, List.of()).stream()
            .anyMatch(each -> each.refersTo(resource))) {
          return resource;
        }
      }
    }
    return null;
  }
}
