package io.gossip.spring.settings;

import io.gossip.spring.settings.binding.BindTargets.PropertiesBean;
import io.gossip.spring.settings.binding.TrialBinding;
import io.gossip.spring.settings.binding.WholeObjects;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * The handles of one context. Any thread may ask; changes need the lock of {@link SettingsBinding}.
 */
final class Handles {

  /** They are kept for good, so prefixes must not come from requests. */
  private static final int MOST = 10_000;

  private final Map<PropertiesBean, BoundHandle<?>> byTarget = new ConcurrentHashMap<>();
  private final Map<String, Set<PropertiesBean>> byOwner = new ConcurrentHashMap<>();
  private final TrialBinding trial;

  Handles(TrialBinding trial) {
    this.trial = trial;
  }

  @SuppressWarnings("unchecked") // the target has the type
  <T> @Nullable BoundHandle<T> find(PropertiesBean target) {
    return (BoundHandle<T>) byTarget.get(target);
  }

  void checkRoom(PropertiesBean target) {
    if (byTarget.size() >= MOST) {
      throw new IllegalStateException(
          "There is no room for a handle of "
              + target.prefix()
              + ", because the application has "
              + MOST
              + ": bind one object with a map instead");
    }
  }

  /**
   * Binds the first object of a handle, or throws why that fails. The handle does not follow yet.
   */
  <T> BoundHandle<T> create(PropertiesBean target, Class<T> type) {
    return new BoundHandle<>(target, type, new WholeObjects(trial));
  }

  /** Lets a handle follow, and returns it or the one that another thread has added before. */
  @SuppressWarnings("unchecked") // the target has the type
  <T> BoundHandle<T> add(BoundHandle<T> handle) {
    return (BoundHandle<T>) byTarget.computeIfAbsent(handle.target, any -> handle);
  }

  /**
   * Prepares the objects whose properties have changed, and returns what they have not taken.
   *
   * @param changed the properties by the key that has changed them
   */
  List<LateRefusal> prepare(
      Map<String, List<ConfigurationPropertyName>> changed, Map<String, String> before) {
    List<LateRefusal> refusals = new ArrayList<>();
    forEachAffected(
        changed,
        (handle, keys) -> {
          try {
            handle.prepare();
          } catch (RuntimeException | LinkageError | AssertionError e) {
            refusals.addAll(LateRefusal.of(keys, false, handle.toString(), e, before));
          }
        });
    return refusals;
  }

  /**
   * Notes which beans have asked for a handle: those that are being created and were given the
   * settings.
   */
  void noteOwners(PropertiesBean target, ConfigurableListableBeanFactory beans) {
    Stream.of(beans.getBeanNamesForType(ClusterSettings.class, false, false))
        .flatMap(settings -> Stream.of(beans.getDependentBeans(settings)))
        .filter(beans::isCurrentlyInCreation)
        .forEach(bean ->
            byOwner.computeIfAbsent(bean, any -> ConcurrentHashMap.newKeySet()).add(target));
  }

  /** Returns what the handles are bound to that a bean has asked for, or that it is. */
  List<PropertiesBean> of(String bean, ConfigurableListableBeanFactory beans) {
    return beans.containsSingleton(bean)
            && beans.getSingleton(bean) instanceof BoundHandle<?> handle
        ? List.of(handle.target)
        : List.copyOf(byOwner.getOrDefault(bean, Set.of()));
  }

  void settle() {
    byTarget.values().forEach(BoundHandle::settle);
  }

  Stream<PropertiesBean> targets() {
    return byTarget.keySet().stream();
  }

  boolean isEmpty() {
    return byTarget.isEmpty();
  }

  /** Returns whether the object of a handle has a place for this property. */
  boolean have(ConfigurationPropertyName property) {
    return targets().anyMatch(target -> target.declares(property));
  }

  /** Passes on each handle that these properties concern, with the keys that do. */
  void forEachAffected(
      Map<String, List<ConfigurationPropertyName>> changed,
      BiConsumer<BoundHandle<?>, Set<String>> action) {
    for (BoundHandle<?> handle : byTarget.values()) {
      Set<String> keys = new TreeSet<>(changed.keySet());
      keys.removeIf(
          key -> changed.getOrDefault(key, List.of()).stream().noneMatch(handle.target::declares));
      if (!keys.isEmpty()) {
        action.accept(handle, keys);
      }
    }
  }
}
