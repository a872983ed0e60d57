package io.gossip.spring.settings;

import io.gossip.spring.batch.Background;
import io.gossip.spring.settings.binding.BindTargets.PropertiesBean;
import io.gossip.spring.settings.binding.KeyReads;
import io.gossip.spring.settings.binding.LogLevels;
import io.gossip.spring.settings.binding.SettingKeys;
import io.gossip.spring.settings.scope.BeanDependencies;
import io.gossip.spring.settings.scope.KeptBeans;
import io.gossip.spring.settings.scope.OldInstanceHolders;
import io.gossip.spring.settings.scope.ScopedInstances;
import io.gossip.spring.settings.scope.WatchedScope;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.context.event.GenericApplicationListener;

/**
 * The beans of the refresh scope. Each is built again when a key that it uses has changed.
 * Thread-safe.
 */
final class RefreshedBeans {
  static final String SCOPE = "refresh";

  private static final Duration JOB_PAUSE = Duration.ofMillis(200);

  private static final Duration LONGEST_WAIT_FOR_LOCKS = Duration.ofSeconds(30);

  final KeptBeans kept;
  final OldInstanceHolders holders;
  private final BoundContext bound;
  private final ConfigurableListableBeanFactory factory;
  private final ScopedInstances instances;
  private final WatchedScope watched;
  private final Set<String> declared = ConcurrentHashMap.newKeySet();
  private final SettingsBinding binding;

  /** The changed keys that each bean has not yet been built with. */
  private final Map<String, Set<String>> inTrial = new ConcurrentHashMap<>();

  /** The beans that wait for the end of a scheduled job, with the values that they have. */
  private final Map<String, Map<String, String>> postponed = new ConcurrentHashMap<>();

  /** The beans with unknown keys that could not be built again, with the values that they have. */
  private final Map<String, Map<String, String>> outdated = new ConcurrentHashMap<>();

  private final Set<String> awaited = ConcurrentHashMap.newKeySet();
  private final Background jobWatch = new Background("gossip-settings-jobs");
  private volatile Map<String, String> builtWith = Map.of();
  private volatile boolean hasRefused;

  RefreshedBeans(BoundContext bound, RefreshScope scope, SettingsBinding binding) {
    this.bound = bound;
    this.factory = bound.context.getBeanFactory();
    this.instances = new ScopedInstances(scope, factory, this::hasUntriedValue);
    this.kept = new KeptBeans(factory, instances, bound.inspection);
    this.holders = new OldInstanceHolders(factory, instances);
    this.binding = binding;
    this.watched =
        new WatchedScope(
            scope, factory, instances, bound.inspection, this::recover, this::isOutdated);
    factory.registerScope(SCOPE, watched);
  }

  /** Returns whether a bean has looked up this very key. */
  boolean hasRead(String bean, String key) {
    ConfigurationPropertyName name = SettingKeys.parse(key);
    KeyReads reads = watched.reads().get(bean);
    return reads != null && reads.include(name, name.getNumberOfElements());
  }

  /**
   * Returns whether a bean is built from this very property, and not only from a key that it refers
   * to.
   */
  boolean use(ConfigurationPropertyName property) {
    Set<String> sources = directUsers(property.toString(), List.of(property));
    BeanDependencies dependencies = new BeanDependencies(factory);
    return declared.stream()
        .anyMatch(bean -> !Collections.disjoint(sources, dependencies.of(bean, sources)));
  }

  void start(Map<String, String> values) {
    jobWatch.start();
    onWholeRefresh(outdated::clear);
    builtWith = values;
    Stream.of(factory.getBeanDefinitionNames())
        .filter(name ->
            SCOPE.equals(factory.getBeanDefinition(name).getScope())
                && !factory.getBeanDefinition(name).isAbstract())
        .forEach(declared::add);
    // Before requests come, because a proxy must not get advice while other threads call it.
    for (String name : declared) {
      if (ScopedProxyUtils.isScopedTarget(name)) {
        factory.getBean(ScopedProxyUtils.getOriginalBeanName(name));
        watched.watchCalls(name);
      }
    }
  }

  /** Notes when the application refreshes the whole scope, which it does instead of waves. */
  void watchRefreshes() {
    onWholeRefresh(() -> builtWith = bound.values());
  }

  private void onWholeRefresh(Runnable action) {
    bound.context.addApplicationListener(
        GenericApplicationListener.forEventType(
            RefreshScopeRefreshedEvent.class,
            event -> {
              if (RefreshScopeRefreshedEvent.DEFAULT_NAME.equals(event.getName())
                  && !CloudEvents.isWave(event)) {
                action.run();
              }
            }));
  }

  /** Returns whether the beans have been built with this value. */
  boolean have(String key, @Nullable String value) {
    return Objects.equals(builtWith.get(key), value)
        && postponed.entrySet().stream()
            .allMatch(each ->
                Objects.equals(each.getValue().get(key), value)
                    || !affectedBy(Set.of(key)).containsKey(each.getKey()));
  }

  /** Destroys the replaced instances that still wait. */
  void close() {
    jobWatch.stop();
    instances.close();
  }

  /** Returns the keys that each bean uses, of these. */
  Map<String, Set<String>> users(Set<String> keys) {
    Map<String, Set<String>> users = new TreeMap<>();
    declared.addAll(watched.reads().keySet());
    if (declared.isEmpty()) {
      return users;
    }
    Map<String, Set<String>> direct = new HashMap<>();
    bound
        .affectedBy(keys)
        .forEach((key, properties) ->
            directUsers(key, properties)
                .forEach(bean -> direct.computeIfAbsent(bean, any -> new TreeSet<>()).add(key)));
    for (String bean : declared) {
      for (String source : new BeanDependencies(factory).of(bean, direct.keySet())) {
        if (direct.containsKey(source)) {
          users.computeIfAbsent(bean, any -> new TreeSet<>()).addAll(direct.get(source));
        }
      }
    }
    return users;
  }

  /** Returns whether a bean is built again for this key only because its keys are not known. */
  boolean mayUse(String key) {
    return isForBeans(key) && !withUnknownKeys().isEmpty();
  }

  /** Returns the beans that may use this key, and that could not be built with its value. */
  List<String> notBuiltWith(String key, @Nullable String value) {
    return outdated.entrySet().stream()
        .filter(each -> isForBeans(key) && !Objects.equals(each.getValue().get(key), value))
        .map(each -> shownName(each.getKey()))
        .sorted()
        .toList();
  }

  /** Returns the keys for which each bean is built again, of these. */
  private Map<String, Set<String>> affectedBy(Set<String> keys) {
    Map<String, Set<String>> affected = users(keys);
    Set<String> forBeans =
        keys.stream().filter(RefreshedBeans::isForBeans).collect(Collectors.toSet());
    if (!forBeans.isEmpty()) {
      withUnknownKeys().forEach(bean -> affected.putIfAbsent(bean, forBeans));
    }
    return affected;
  }

  private static boolean isForBeans(String key) {
    ConfigurationPropertyName name = SettingKeys.parse(key);
    return !ConfiguredValues.isFlag(name) && !LogLevels.LEVELS.isAncestorOf(name);
  }

  /**
   * Returns the built beans in which no property is seen, directly or through a dependency. They
   * are in this scope for a reason, so they reach their properties in some other way.
   */
  private List<String> withUnknownKeys() {
    BeanDependencies dependencies = new BeanDependencies(factory);
    List<String> findable = bound.targets().beans.stream().map(PropertiesBean::name).toList();
    return watched.reads().keySet().stream()
        .filter(bean -> dependencies.of(bean, findable).stream().noneMatch(this::showsProperties))
        .filter(bean -> kept.whyKept(bean) == null && !kept.isSetUpAtLaunch(bean))
        .toList();
  }

  private boolean showsProperties(String bean) {
    KeyReads reads = watched.reads().get(bean);
    return bound.targets().takesProperties(bean)
        || (reads != null && !reads.isEmpty())
        || !bound.handles.of(bean, factory).isEmpty();
  }

  /**
   * Builds the beans again whose keys have changed, at once, so that their tasks go on. Returns
   * their names.
   */
  synchronized Set<String> rebuild(boolean isStarting) {
    List<String> refusers = refusersWithOtherChanges();
    Set<String> rebuilt = rebuildOnce(isStarting);
    if (hasRefused) {
      for (String key : binding.refusedTogether()) {
        binding.tryAlone(key);
        rebuildOnce(isStarting);
      }
    }
    for (String bean : refusers) { // a new value may be the one that the refused ones have lacked
      List<String> refused = binding.refusedByBean().get(shownName(bean));
      if (refused != null && rebuilt.contains(bean) && !postponed.containsKey(bean)) {
        binding.beginRetry(refused);
        rebuildOnce(isStarting);
        binding.endRetry(refused);
      }
    }
    return rebuilt;
  }

  /** Returns the beans that have refused some keys, and for which others have changed. */
  private List<String> refusersWithOtherChanges() {
    Map<String, List<String>> refused = binding.refusedByBean();
    if (refused.isEmpty()) {
      return List.of();
    }
    Set<String> others = new HashSet<>(BoundContext.differences(builtWith, bound.values()));
    refused.values().forEach(others::removeAll);
    return affectedBy(others).keySet().stream()
        .filter(bean -> refused.containsKey(shownName(bean)))
        .toList();
  }

  private static String shownName(String bean) {
    return ScopedProxyUtils.isScopedTarget(bean)
        ? ScopedProxyUtils.getOriginalBeanName(bean)
        : bean;
  }

  private Set<String> rebuildOnce(boolean isStarting) {
    hasRefused = false;
    Map<String, String> values = bound.values();
    Map<String, Set<String>> stale = affectedBy(BoundContext.differences(builtWith, values));
    if (isStarting) {
      stale.keySet().retainAll(watched.reads().keySet());
    }
    postponed.forEach((bean, held) ->
        stale.put(
            bean,
            affectedBy(BoundContext.differences(held, bound.values()))
                .getOrDefault(bean, Set.of())));
    Predicate<String> stays =
        bean -> kept.whyKept(bean) != null || (!isStarting && kept.isSetUpAtLaunch(bean));
    stale.keySet().removeIf(stays);
    inTrial.putAll(stale);
    withUnknownKeys().forEach(inTrial::remove); // nothing shows that a key is to blame
    replace(stale.keySet(), builtWith);
    inTrial.clear();
    if (hasRefused) { // other beans may have taken the value
      Map<String, String> tried = values;
      values = bound.values();
      Set<String> others = affectedBy(BoundContext.differences(tried, values)).keySet();
      others.retainAll(watched.reads().keySet());
      others.removeIf(stays);
      replace(others, tried);
    }
    builtWith = values;
    return stale.keySet();
  }

  /**
   * A bean goes after those that it depends on, so that a caller cannot build it from old ones. One
   * with unknown keys may reach any other, so it goes last, and only if it can be built.
   */
  private void replace(Set<String> beans, Map<String, String> held) {
    BeanDependencies dependencies = new BeanDependencies(factory);
    // A new instance would start its job beside the one that runs.
    Set<String> busy =
        beans.stream().filter(instances.jobs()::finishRunning).collect(Collectors.toSet());
    List<String> unknown = withUnknownKeys();
    List<String> order =
        beans.stream()
            .filter(name -> Collections.disjoint(busy, dependencies.of(name, beans)))
            .sorted(
                Comparator.<String, Boolean>comparing(unknown::contains)
                    .thenComparingInt(name -> dependencies.of(name, beans).size()))
            .toList();

    long deadline = System.nanoTime() + LONGEST_WAIT_FOR_LOCKS.toNanos();
    for (String name : order) {
      if (unknown.contains(name) && !watched.canBeBuilt(name)) {
        outdated.putIfAbsent(name, held);
      } else {
        outdated.remove(name);
        bound.attempt("Destroying bean " + name, () -> watched.retire(name, deadline));
      }
    }
    order.forEach(name -> bound.attempt("Building bean " + name, () -> factory.getBean(name)));
    beans.forEach(name ->
        postponed.compute(
            name,
            (same, older) ->
                order.contains(name) ? null : Objects.requireNonNullElse(older, held)));
    busy.stream().filter(awaited::add).forEach(this::awaitJobs);
  }

  private boolean isOutdated(String bean) {
    Map<String, String> values = binding.source.values();
    return !values.equals(builtWith)
        && KeyReads.ignoredIn(() -> users(BoundContext.differences(builtWith, values)))
            .containsKey(bean);
  }

  private boolean hasUntriedValue(String bean) {
    Map<String, String> held = postponed.getOrDefault(bean, builtWith);
    return !refusedElsewhere(bean).isEmpty()
        || inTrial.getOrDefault(bean, Set.of()).stream()
            .anyMatch(key -> !Objects.equals(held.get(key), binding.source.valueOf(key)));
  }

  private void awaitJobs(String bean) {
    if (instances.jobs().isFinishing(bean)) {
      jobWatch.after(() -> awaitJobs(bean), JOB_PAUSE);
    } else {
      awaited.remove(bean);
      binding.onUnplannedChange.run();
    }
  }

  private Set<String> directUsers(String key, List<ConfigurationPropertyName> properties) {
    Set<String> users = new HashSet<>();
    properties.forEach(property -> users.addAll(bound.targets().injectedBeans(property)));
    users.retainAll(declared);
    if (properties.stream().anyMatch(bound.handles::have)) {
      for (String bean : factory.getSingletonNames()) {
        if (bound.handles.of(bean, factory).stream()
            .anyMatch(target -> properties.stream().anyMatch(target::declares))) {
          users.add(bean);
        }
      }
    }
    Map<String, Integer> shortestRead = new HashMap<>();
    for (PropertiesBean bean : bound.targets().beans) {
      if (properties.stream().anyMatch(property -> bound.beans.has(bean, property))
          && !(bean.isSingleton() && bean.isImmutable())) {
        users.add(bean.name());
      }
      if (bean.binds(SettingKeys.parse(key))) {
        shortestRead.put(bean.name(), bean.prefix().getNumberOfElements() + 1);
      }
    }
    watched
        .reads()
        .forEach((bean, reads) -> {
          if (reads.include(SettingKeys.parse(key), shortestRead.getOrDefault(bean, 0))) {
            users.add(bean);
          }
        });
    return users;
  }

  /**
   * Goes back to the last good values, on the thread of whichever caller meets the failure first.
   */
  private boolean recover(String bean, RuntimeException failure) {
    Set<String> keys = inTrial.get(bean);
    String name = shownName(bean);
    if (keys != null) {
      hasRefused = true;
      binding.refuse(
          LateRefusal.of(keys, false, name, failure, postponed.getOrDefault(bean, builtWith)));
      return true;
    }
    // A bean that is built for the first time can fail for any reason, so only values count that
    // other members have refused.
    Set<String> used = refusedElsewhere(bean);
    if (used.isEmpty()) {
      return hasRefused;
    }
    binding.refuse(LateRefusal.of(used, false, name, failure, Map.of()));
    binding.onUnplannedChange.run();
    return true;
  }

  /** Returns the keys of a bean whose values only other members have refused so far. */
  private Set<String> refusedElsewhere(String bean) {
    Set<String> keys = new TreeSet<>(binding.accepted.lastGood.refusedKeys());
    keys.removeAll(binding.accepted.refusals().keySet());
    return keys.isEmpty()
        ? keys
        : KeyReads.ignoredIn(() -> users(keys)).getOrDefault(bean, Set.of());
  }
}
