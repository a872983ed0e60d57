package io.gossip.spring.settings;

import io.gossip.spring.support.beans.PropertyView;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * The handles of an application, found by their prefixes. Any thread may ask; changes need the lock
 * of {@link SettingsBinding}.
 */
final class Handles {

  /** They are kept for good, so prefixes must not come from requests. */
  private static final int MOST = 10_000;

  private final Map<ConfigurationPropertyName, Map<Class<?>, BoundHandle<?>>> byPrefix =
      new ConcurrentHashMap<>();
  private final Set<BoundHandle<?>> untold = new LinkedHashSet<>();
  private int count;

  @SuppressWarnings("unchecked") // it is kept under its type
  <T> @Nullable BoundHandle<T> find(ConfigurationPropertyName prefix, Class<T> type) {
    return (BoundHandle<T>) byPrefix.getOrDefault(prefix, Map.of()).get(type);
  }

  <T> BoundHandle<T> add(Class<T> type, BoundHandle<T> handle) {
    if (count == MOST) {
      throw new IllegalStateException(
          "There is no room for the "
              + handle
              + ", because the application has "
              + MOST
              + ": bind one object with a map instead");
    }
    count++;
    byPrefix
        .computeIfAbsent(handle.target.prefix(), any -> new ConcurrentHashMap<>())
        .put(type, handle);
    return handle;
  }

  /** Returns the handles whose classes have a place for a property. */
  Stream<BoundHandle<?>> covering(ConfigurationPropertyName property) {
    return IntStream.rangeClosed(0, property.getNumberOfElements())
        .mapToObj(length -> byPrefix.getOrDefault(property.chop(length), Map.of()))
        .flatMap(byType -> byType.values().stream())
        .filter(handle -> handle.target.covers(property));
  }

  /** Gives new objects to the handles of these properties. */
  void follow(Collection<ConfigurationPropertyName> changed, PropertyView view) {
    for (BoundHandle<?> handle : changed.stream().flatMap(this::covering).distinct().toList()) {
      handle.follow(view);
      untold.add(handle);
    }
  }

  boolean hasUntold() {
    return !untold.isEmpty();
  }

  /** Returns the handles that have followed a change since the last call. */
  List<BoundHandle<?>> takeUntold() {
    List<BoundHandle<?>> due = List.copyOf(untold);
    untold.clear();
    return due;
  }
}
