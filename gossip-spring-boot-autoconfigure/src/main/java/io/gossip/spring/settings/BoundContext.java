package io.gossip.spring.settings;

import io.gossip.membership.OneLine;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.properties.ConfigurationPropertiesRebinder;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.ApplicationEventMulticaster;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * One application context whose beans follow the settings. A failure of a bean or listener is
 * logged and counted.
 */
final class BoundContext {

  private static final int MAX_LOGGED_KEYS = 20;
  private static final Logger log = LoggerFactory.getLogger(BoundContext.class);

  final ConfigurableApplicationContext context;
  final TrialBinding trial;
  private final LongAdder failures;
  private final @Nullable Cloud cloud;
  private final Set<String> failedBeans = ConcurrentHashMap.newKeySet();
  private final AtomicReference<Set<String>> untold = new AtomicReference<>(Set.of());
  private volatile Map<String, String> atStart = Map.of();
  private Map<String, String> bound = Map.of();
  private volatile boolean isStarted;

  BoundContext(ConfigurableApplicationContext context, LongAdder failures) {
    this.context = context;
    this.trial = new TrialBinding(context);
    this.failures = failures;
    this.cloud =
        ClassUtils.isPresent(
                "org.springframework.cloud.context.environment.EnvironmentChangeEvent",
                context.getClassLoader())
            ? new Cloud()
            : null;
  }

  /** Notes the values with which the beans are created. */
  void createdWith(Map<String, String> values) {
    atStart = values;
    bound = values;
  }

  /** Follows the settings from now on. */
  void start() {
    isStarted = true;
    if (cloud != null && !atStart.isEmpty()) {
      cloud.announce(atStart.keySet()); // log levels were set before the file was read
    }
  }

  /** Binds what has changed since the last call, and returns whether anything has. */
  boolean follow(Map<String, String> values) {
    if (!isStarted || values.equals(bound)) {
      return false;
    }
    Set<String> keys = new TreeSet<>(values.keySet());
    keys.addAll(bound.keySet());
    keys.removeIf(key -> Objects.equals(values.get(key), bound.get(key)));
    bound = values;
    Set<String> changed = Collections.unmodifiableSet(keys);
    log.info(
        "Settings have changed: {}",
        changed.size() > MAX_LOGGED_KEYS ? changed.size() + " keys" : changed);
    if (cloud != null) {
      cloud.rebind(changed);
    }
    untold.accumulateAndGet(changed, BoundContext::union);
    return true;
  }

  boolean hasUntold() {
    return !Objects.requireNonNull(untold.get()).isEmpty();
  }

  /** Tells the listeners what has been bound since the last call. */
  void tell() {
    Set<String> keys = untold.getAndSet(Set.of());
    if (!keys.isEmpty()) {
      if (cloud != null) {
        cloud.announce(keys);
      }
      publish(new SettingsChangedEvent(keys));
    }
  }

  /** Drops the beans of the refresh scope. During the start, nobody is told. */
  void refreshScope(boolean isStarting) {
    if (cloud != null && isStarted) {
      cloud.refreshScope(isStarting);
    }
  }

  /** Tells the listeners of this context only, because its parent gets its own event. */
  void publish(Object event) {
    if (isStarted) {
      attempt(
          "A listener of " + event.getClass().getSimpleName(),
          () ->
              context
                  .getBean(
                      AbstractApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME,
                      ApplicationEventMulticaster.class)
                  .multicastEvent(
                      event instanceof ApplicationEvent own
                          ? own
                          : new PayloadApplicationEvent<>(context, event)));
    }
  }

  /** Returns why accepted settings have no effect, by key. */
  Map<String, String> withoutEffect(Map<String, String> values) {
    Map<String, String> reasons = new HashMap<>();
    trial
        .keysByBean(values.keySet())
        .forEach(
            (bean, keys) -> {
              boolean isFixed =
                  bean.isSingleton()
                      && (bean.isImmutable() || cloud == null || !cloud.canRebind(bean));
              for (String key : keys) {
                if (failedBeans.contains(bean.name())) {
                  reasons.put(key, "binding " + bean.name() + " has failed: see the log");
                } else if (isFixed && !Objects.equals(values.get(key), atStart.get(key))) {
                  reasons.put(
                      key,
                      bean.type().getSimpleName()
                          + " is bound only at the start: use a class with setters that Spring"
                          + " Cloud may refresh, or restart with gossip.settings.file");
                }
              }
            });
    for (String key : values.keySet()) {
      String source = SettingsSource.overriddenBy(context.getEnvironment(), key);
      if (source != null) {
        reasons.put(key, "the property source " + source + " overrides it: remove it there");
      }
    }
    return reasons;
  }

  private static Set<String> union(Set<String> some, Set<String> more) {
    Set<String> all = new TreeSet<>(some);
    all.addAll(more);
    return Collections.unmodifiableSet(all);
  }

  private boolean attempt(String what, Runnable action) {
    try {
      action.run();
      return true;
    } catch (Throwable e) { // of the application's code; the other beans must still follow
      failures.increment();
      log.warn(
          "{} failed after a change of the settings; the change stays", what, OneLine.trace(e));
      return false;
    }
  }

  /** What needs Spring Cloud Context. */
  private final class Cloud {

    void rebind(Set<String> keys) {
      ConfigurationPropertiesRebinder rebinder = own(ConfigurationPropertiesRebinder.class);
      for (BindTargets.PropertiesBean bean : trial.keysByBean(keys).keySet()) {
        if (rebinder != null && !bean.isImmutable()) {
          failedBeans.remove(bean.name());
          if (!attempt("Binding " + bean.name(), () -> rebind(rebinder, bean))) {
            failedBeans.add(bean.name());
          }
        }
      }
    }

    private void rebind(ConfigurationPropertiesRebinder rebinder, BindTargets.PropertiesBean bean) {
      if (bean.needsArguments()
          && canRebind(bean)
          && rebinder.getBeanNames().contains(bean.name())) {
        // Spring Boot skips such a bean for good if its prefix had no property at the start.
        trial.bindInPlace(bean);
      }
      rebinder.rebind(bean.name());
    }

    boolean canRebind(BindTargets.PropertiesBean bean) {
      ConfigurationPropertiesRebinder rebinder = own(ConfigurationPropertiesRebinder.class);
      return rebinder != null
          && Collections.disjoint(
              rebinder.getNeverRefreshable(), List.of(bean.name(), bean.type().getName()));
    }

    /**
     * With the context as the source, Spring Cloud would reset and bind all beans of the
     * application.
     */
    void announce(Set<String> keys) {
      publish(new EnvironmentChangeEvent(SettingsSource.NAME, keys));
    }

    void refreshScope(boolean isStarting) {
      RefreshScope scope = own(RefreshScope.class);
      if (scope != null) {
        attempt("The refresh scope", isStarting ? scope::destroy : scope::refreshAll);
      }
    }

    private <T> @Nullable T own(Class<T> type) {
      return context.getBeansOfType(type, false, false).values().stream().findFirst().orElse(null);
    }
  }
}
