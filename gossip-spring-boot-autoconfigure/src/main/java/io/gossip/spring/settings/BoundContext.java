package io.gossip.spring.settings;

import io.gossip.membership.OneLine;
import io.gossip.spring.settings.binding.BindTargets;
import io.gossip.spring.settings.binding.BindTargets.PropertiesBean;
import io.gossip.spring.settings.binding.FeignPlaceholders;
import io.gossip.spring.settings.binding.Inspection;
import io.gossip.spring.settings.binding.KeyReads;
import io.gossip.spring.settings.binding.LogLevels;
import io.gossip.spring.settings.binding.Placeholders;
import io.gossip.spring.settings.binding.SettingKeys;
import io.gossip.spring.settings.binding.TrialBinding;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.logging.LoggerGroups;
import org.springframework.cloud.context.properties.ConfigurationPropertiesRebinder;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.ApplicationEventMulticaster;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * One application context whose beans follow the settings. A failure of a bean or listener is
 * logged and counted.
 */
final class BoundContext {
  private static final int MAX_LOGGED_KEYS = 20;
  private static final Pattern READ_FIRST =
      Pattern.compile(
          "dubbo\\.|spring\\.(config|profiles)\\.|logging\\.(charset|config|file|group|log4j2|logback|pattern|structured|threshold)\\b");
  private static final Logger log = LoggerFactory.getLogger(BoundContext.class);

  /** Spring Cloud exempts it by default, because it fails when all its setters are called. */
  private static final String HIKARI = "com.zaxxer.hikari.HikariDataSource";

  final ConfigurableApplicationContext context;
  final TrialBinding trial;
  final PropertiesBeans beans;
  final Handles handles;
  final Inspection inspection;
  final ChildrenWithoutSettings children = new ChildrenWithoutSettings(this);
  private final SingletonSupplier<ParentsWithoutSettings> parents;
  volatile @Nullable RefreshedBeans refreshed;

  /** What a listener has thrown at the last change of each key. */
  final Map<String, String> listenerFailures = new ConcurrentHashMap<>();

  private final Set<String> toTellAgain = ConcurrentHashMap.newKeySet();
  private final SettingsBinding binding;
  private final HandleCallbacks callbacks;
  private final boolean hasCloud;
  private final Set<ConfigurationPropertyName> inDefinitions = ConcurrentHashMap.newKeySet();
  private final Map<String, Map<String, String>> atLateCreation = new ConcurrentHashMap<>();
  private volatile Map<ConfigurationPropertyName, String> configuredAtStart = Map.of();
  private volatile Map<String, String> atStart = Map.of();
  private volatile Map<String, String> atLaunch = Map.of();
  private Map<String, String> bound = Map.of();
  private volatile Map<String, String> settled = Map.of();
  private volatile Map<String, String> told = Map.of();
  private volatile boolean isStarted;
  private volatile boolean hasToldStored;

  BoundContext(
      ConfigurableApplicationContext context, SettingsBinding binding, Inspection inspection) {
    this.context = context;
    this.inspection = inspection;
    this.trial = new TrialBinding(context, inspection);
    this.beans = new PropertiesBeans(context, trial);
    this.handles = new Handles(trial);
    this.binding = binding;
    this.callbacks = new HandleCallbacks(this, binding);
    this.parents = SingletonSupplier.of(() -> new ParentsWithoutSettings(context));
    this.hasCloud =
        ClassUtils.isPresent(
            "org.springframework.cloud.context.environment.EnvironmentChangeEvent",
            context.getClassLoader());
  }

  /** Notes the values with which the beans are created. */
  void createdWith(Map<String, String> values) {
    context
        .getBeansOfType(DefinitionPlaceholders.class, false, false)
        .values()
        .forEach(found -> inDefinitions.addAll(found.names));
    configuredAtStart = new ConfiguredValues(context.getEnvironment(), binding.keys).texts();
    atStart = values;
    hasToldStored = binding.accepted.hasFollowedCluster(); // then they are those of a parent

    atLaunch = values;
    bound = values;
    settled = values;
    told = values;
    callbacks.createdWith(values);
    context.addApplicationListener(children);
    if (hasCloud
        && context.getBeanFactory().getRegisteredScope(RefreshedBeans.SCOPE)
            instanceof RefreshScope scope) {
      refreshed = new RefreshedBeans(this, scope, binding);
    }
  }

  /** Notes a bean whose properties are set, before its init methods run. */
  void beforeInit(String name, Object bean) {
    beans.beforeInit(name, bean);
    FeignPlaceholders.resolveAgain(bean, this::isSet, context.getEnvironment());
    if (isStarted
        && context.containsBeanDefinition(name)
        && !context.getBeanFactory().containsSingleton(name)) {
      atLateCreation.put(name, settled);
    }
  }

  /** Follows the settings from now on. */
  void start() {
    isStarted = true;
    RefreshedBeans scope = refreshed;
    if (scope != null) {
      scope.start(atStart);
    }
    if (hasCloud && binding.contexts.contains(this)) {
      CloudEvents.exemptListeners(context, multicaster());
    }
    if (!atStart.isEmpty()) {
      setLogLevels(
          affectedBy(atStart.keySet())); // Spring Boot has set them before the file was read
      announce(atStart.keySet());
    }
  }

  /** Binds what has changed since the last call, and returns what the beans have not taken. */
  List<LateRefusal> follow(Map<String, String> values) {
    if (!isStarted || values.equals(bound)) {
      return List.of();
    }
    Map<String, List<ConfigurationPropertyName>> changed = affectedBy(differences(bound, values));
    bound = values;
    setLogLevels(changed);
    List<LateRefusal> refusals = new ArrayList<>(handles.prepare(changed, settled));
    refusals.addAll(beans.follow(changed, settled, this::mayChange));
    return List.copyOf(refusals);
  }

  /**
   * Returns whether these values have a change for a singleton with properties, or for a handle.
   */
  boolean wouldChange(String bean, Map<String, String> values) {
    return !values.equals(bound)
        && Stream.concat(
                targets().beans.stream().filter(PropertiesBean::isSingleton), handles.targets())
            .filter(each -> each.name().equals(bean))
            .anyMatch(each ->
                affectedBy(differences(bound, values)).values().stream()
                    .flatMap(List::stream)
                    .anyMatch(each::binds));
  }

  /** Lets a write of the same value bring back a level that something else has changed. */
  void restoreLogLevels(Set<String> written) {
    if (isStarted && !written.isEmpty()) {
      Map<String, List<ConfigurationPropertyName>> lost =
          affectedBy(written.stream().filter(bound::containsKey).collect(Collectors.toSet()));
      lost.values()
          .removeIf(properties -> properties.stream().noneMatch(binding.logLevels::isLost));
      setLogLevels(lost);
    }
  }

  /** Lets a write of the same value reach a listener again that has failed at it. */
  void retryListeners(Set<String> written) {
    written.stream().filter(listenerFailures::containsKey).forEach(toTellAgain::add);
  }

  /** Ends a change, and returns whether any value is new. */
  boolean settle() {
    Set<String> changed = differences(settled, bound);
    handles.settle();
    settled = bound;
    if (!changed.isEmpty()) {
      beans.unstartedPools().forEach(pool -> atLateCreation.put(pool, settled));
      log.info(
          "Settings have changed: {}",
          changed.size() > MAX_LOGGED_KEYS ? changed.size() + " keys" : changed);
    }
    return !changed.isEmpty();
  }

  boolean hasUntold() {
    return !told.equals(settled);
  }

  /** Tells the listeners what has been bound since the last call. */
  void tell() {
    callbacks.settingsChanged();
    Map<String, String> values = settled;
    Set<String> keys = new TreeSet<>(differences(told, values));
    keys.addAll(toTellAgain);
    toTellAgain.removeAll(keys);
    told = values;
    listenerFailures.keySet().removeIf(key -> !values.containsKey(key));
    listenerFailures.keySet().removeAll(keys);
    if (!keys.isEmpty()) {
      announce(Collections.unmodifiableSet(keys));
    }
    if (isStarted && !hasToldStored && binding.accepted.hasFollowedCluster()) {
      hasToldStored = true; // a start looks the same to a listener, with and without a file
      keys = new TreeSet<>(keys);
      keys.addAll(atStart.keySet());
    }
    if (!keys.isEmpty()) {
      publishChange(keys, new SettingsChangedEvent(Collections.unmodifiableSet(keys)));
    }
  }

  /** Builds the beans of the refresh scope again that need it. During the start, nobody is told. */
  void refreshScope(boolean isStarting) {
    RefreshedBeans scope = refreshed;
    if (scope != null && isStarted) {
      Set<String> rebuilt = scope.rebuild(isStarting);
      if (!isStarting) {
        attempt(
            "A listener of the refresh scope",
            () -> context.publishEvent(CloudEvents.refreshed(rebuilt)));
      }
    }
  }

  /** Tells the listeners of this context only, because its parent gets its own event. */
  void publish(Object event) {
    publishChange(Set.of(), event);
  }

  /** Lets the handles follow properties that a refresh of the configuration has changed. */
  void refreshHandles(Set<String> keys) {
    if (!handles.isEmpty()) {
      synchronized (binding) {
        handles.forEachAffected(
            KeyReads.ignoredIn(() -> affectedBy(keys)),
            (handle, own) -> attempt("Binding the " + handle, handle::prepare));
        handles.settle();
      }
      callbacks.configurationChanged(keys);
    }
  }

  private void publishChange(Set<String> keys, Object event) {
    if (!isStarted) {
      return;
    }
    ApplicationEvent sent =
        event instanceof ApplicationEvent own ? own : new PayloadApplicationEvent<>(context, event);
    // Finding the listeners can fail too, because it creates lazy ones.
    String name = event.getClass().getSimpleName();
    deliver(
        keys,
        name,
        () -> EachListener.calls(multicaster(), sent).forEach(call -> deliver(keys, name, call)));
  }

  private void deliver(Set<String> keys, String source, Runnable call) {
    try {
      call.run();
    } catch (Throwable e) { // of the application's code
      Throwable own =
          e instanceof UndeclaredThrowableException
              ? Objects.requireNonNullElse(e.getCause(), e)
              : e;
      keys.forEach(key -> listenerFailures.put(key, own.getClass().getSimpleName()));
      failed("A listener of " + source, e);
    }
  }

  /** Returns the settings that the singletons have. */
  Map<String, String> values() {
    return settled;
  }

  /**
   * Returns whether a bean lasts that was created with another value of this key: as a singleton,
   * or inside one.
   */
  boolean isOlderThan(String bean, String key) {
    ConfigurableListableBeanFactory factory = context.getBeanFactory();
    return (factory.containsSingleton(bean) || ScopedProxyUtils.isScopedTarget(bean))
        ? isOlderSingleton(bean, key)
        : Stream.of(factory.getDependentBeans(bean))
            .anyMatch(holder -> isOlderSingleton(holder, key));
  }

  private boolean isOlderSingleton(String bean, String key) {
    return context.getBeanFactory().containsSingleton(bean)
        && hasChangedSince(atLateCreation.getOrDefault(bean, atStart), key);
  }

  /** A setting that repeats the value with which the application was started changes nothing. */
  boolean hasChangedSince(Map<String, String> values, String key) {
    String configured = configuredAtStart.get(SettingKeys.parse(key));
    return !Objects.equals(
        values.getOrDefault(key, configured), settled.getOrDefault(key, configured));
  }

  /**
   * Returns whether Spring has asked a bean for its configuration, which it does once, with another
   * value of this key.
   */
  boolean hasConfiguredWithOlder(String bean, String key) {
    Class<?> type = context.getBeanFactory().getType(bean, false);
    if (type == null || !ScopedProxyUtils.isScopedTarget(bean)) {
      return false;
    }
    if (SchedulingConfigurer.class.isAssignableFrom(type)
        || MergedAnnotations.from(type).isPresent("org.aspectj.lang.annotation.Aspect")) {
      return hasChangedSinceLaunch(key);
    }
    return hasChangedSinceStart(key)
        && ClassUtils.getAllInterfacesForClassAsSet(type).stream()
            .anyMatch(each ->
                each.getName()
                    .matches(
                        "org\\.springframework\\..*(Configurer|Customizer|ServletContextInitializer|RouterFunction|HandlerMapping)"));
  }

  /** Returns whether Spring reads a property before even the settings of the file are there. */
  boolean isReadBeforeSettings(ConfigurationPropertyName property) {
    return inspection.isReadByCondition(property)
        || READ_FIRST.matcher(property.toString()).lookingAt()
        || inDefinitions.contains(property)
        || targets().isFixed(property)
        || parents.obtain().use(property);
  }

  boolean hasChangedSinceStart(String key) {
    return hasChangedSince(atStart, key);
  }

  /** Notes the values with which runners and schedules begin. */
  void launch() {
    atLaunch = settled;
  }

  boolean hasChangedSinceLaunch(String key) {
    return hasChangedSince(atLaunch, key);
  }

  BindTargets targets() {
    return trial.targets();
  }

  /** Returns the properties that change with each key. */
  Map<String, List<ConfigurationPropertyName>> affectedBy(Set<String> keys) {
    Placeholders placeholders = new Placeholders(context.getEnvironment());
    Map<String, List<ConfigurationPropertyName>> affected = new TreeMap<>();
    keys.forEach(key -> affected.put(key, placeholders.affectedBy(key)));
    return affected;
  }

  static Set<String> differences(Map<String, ?> some, Map<String, ?> others) {
    Set<String> keys = new TreeSet<>(some.keySet());
    keys.addAll(others.keySet());
    keys.removeIf(key -> Objects.equals(some.get(key), others.get(key)));
    return Collections.unmodifiableSet(keys);
  }

  void attempt(String what, Runnable action) {
    try {
      action.run();
    } catch (Throwable e) { // of the application's code; the other beans must still follow
      failed(what, e);
    }
  }

  private void failed(String what, Throwable thrown) {
    binding.failures.increment();
    log.warn(
        "{} failed after a change of the settings; the change stays", what, OneLine.trace(thrown));
  }

  private boolean isSet(ConfigurationPropertyName property) {
    return affectedBy(settled.keySet()).values().stream().anyMatch(each -> each.contains(property));
  }

  private void announce(Set<String> keys) {
    if (hasCloud) {
      publishChange(keys, CloudEvents.changed(keys));
    }
  }

  private void setLogLevels(Map<String, List<ConfigurationPropertyName>> changed) {
    changed.values().stream()
        .flatMap(List::stream)
        .filter(LogLevels.LEVELS::isAncestorOf)
        .forEach(property ->
            attempt(
                "Setting " + property,
                () ->
                    binding.logLevels.follow(
                        property,
                        trial.binder(),
                        context.getBeanProvider(LoggerGroups.class).getIfUnique())));
  }

  /** What the application keeps out of Spring Cloud's refresh does not follow settings either. */
  private boolean mayChange(PropertiesBean bean) {
    if (!hasCloud) {
      return false;
    }
    String type = bean.type().getName();
    for (ConfigurationPropertiesRebinder rebinder :
        context.getBeansOfType(ConfigurationPropertiesRebinder.class, false, false).values()) {
      Set<String> never = rebinder.getNeverRefreshable();
      if (!never.contains(bean.name()) && (type.equals(HIKARI) || !never.contains(type))) {
        return true;
      }
    }
    return false;
  }

  private ApplicationEventMulticaster multicaster() {
    return context.getBean(
        AbstractApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME,
        ApplicationEventMulticaster.class);
  }
}
