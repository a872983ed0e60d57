package io.gossip.spring.settings;

import io.gossip.Settings;
import io.gossip.membership.OneLine;
import io.gossip.setting.Setting;
import io.gossip.spring.settings.binding.BindTarget;
import io.gossip.spring.settings.binding.LogLevels;
import io.gossip.spring.settings.binding.Placeholders;
import io.gossip.spring.settings.binding.SettingKeys;
import io.gossip.spring.settings.binding.SettingValues;
import io.gossip.spring.settings.binding.SettingsSource;
import io.gossip.spring.support.beans.PropertyView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.logging.LoggerGroups;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Gives the accepted settings to the handles, flags and loggers of an application, and tells its
 * callbacks and listeners. Its lock guards the decisions; no callback or listener runs under it.
 * Thread-safe.
 */
final class SettingsBinding {

  private static final long LISTENER_MILLIS = 500;
  private static final int MOST_LOGGED_KEYS = 20;
  private static final Logger log = LoggerFactory.getLogger(SettingsBinding.class);

  final ConfigurableApplicationContext application;
  final SettingKeys keys;
  final SettingKeys refreshKeys;
  final EnvironmentReads reads;
  final SettingsSource.Content source;

  /** The properties of the application with the accepted settings. */
  final PropertyView view;

  final ValueCheck check = new ValueCheck(this);
  final AcceptedValues accepted;
  final Handles handles = new Handles();
  final LogLevels logLevels = new LogLevels();
  final EnvironmentRefresh refresh = new EnvironmentRefresh(this);
  final LongAdder failures = new LongAdder();

  /** The context of the application, and then those of its children that have settings. */
  final List<BoundContext> contexts = new CopyOnWriteArrayList<>();

  /** Is run when callbacks and listeners need another turn, although the table has not changed. */
  volatile Runnable onUnplannedChange = () -> {};

  private final ReentrantLock telling = new ReentrantLock();
  private boolean isCallingBack;

  /** The settings that handles and loggers have. */
  private Map<String, String> bound = Map.of();

  /** The last settings that all callbacks have taken. */
  private volatile Map<String, String> settled = Map.of();

  private volatile Map<String, Long> boundStamps = Map.of();
  private volatile Map<String, Long> toldStamps = Map.of();

  SettingsBinding(ConfigurableApplicationContext application, GossipSettingsProperties properties) {
    this.application = application;
    this.keys = new SettingKeys(properties.keys());
    this.refreshKeys = keys.choose(EnvironmentReads.PROPERTY, properties.refreshPatterns());
    this.reads = new EnvironmentReads(keys, refreshKeys);
    this.source = new SettingsSource.Content(properties.areReadsMeant() ? null : reads::note);
    this.view = PropertyView.of(application.getEnvironment());
    this.accepted = new AcceptedValues(keys, source, check);
  }

  /** Returns the properties of the application as if these values were all the settings. */
  PropertyView viewWith(Map<String, String> values) {
    return PropertyView.with(application.getEnvironment(), new SettingValues(values).adapted());
  }

  ConfiguredValues configured() {
    return new ConfiguredValues(application, view, keys);
  }

  Map<String, String> settled() {
    return settled;
  }

  /** Takes the values of the file, before the beans are created. */
  synchronized void begin(Map<String, String> stored) {
    change(() -> accepted.begin(stored));
    accepted.settle();
    settled = bound;
    refresh.begin(bound);
  }

  /**
   * Binds what the node holds now. Callbacks and listeners are told before it returns, if they are
   * free.
   */
  void apply(Settings table, String self) {
    synchronized (this) {
      boolean isFetched = table.isFetched();
      List<Setting> entries = table.entries();
      Map<String, Long> stamps =
          entries.stream().collect(Collectors.toMap(Setting::key, Setting::stamp));
      Set<String> rewritten = SettingValues.differences(boundStamps, stamps);
      change(() -> accepted.offer(entries, rewritten, self, isFetched));
      restoreLogLevels(rewritten);
      contexts.forEach(each -> each.retryListeners(rewritten));
      boundStamps = stamps;
    }
    tell();
  }

  /**
   * Ends a change that a new handle has caused. Its creator may hold locks, so nobody is called.
   */
  synchronized void afterNewHandle() {
    if (!accepted.hasFollowedCluster()) {
      settled = bound; // later failures must not go back to what this handle has refused
    }
    onUnplannedChange.run();
  }

  /** Lets the handles follow properties that a refresh of the configuration has changed. */
  void configurationChanged(Set<String> changed) {
    synchronized (this) {
      change(accepted::reconsider);
      handles.follow(propertiesOf(changed), view);
    }
    tell();
    onUnplannedChange.run();
  }

  /** Brings back the levels of these keys where something else has changed them. */
  synchronized void restoreLogLevels(Set<String> some) {
    List<String> set = some.stream().filter(bound::containsKey).toList();
    setLogLevels(propertiesOf(set).stream().filter(logLevels::isLost).toList());
  }

  /** Runs a decision, and lets handles and loggers follow it. */
  synchronized void change(Runnable decision) {
    decision.run();
    Set<String> changed = SettingValues.differences(bound, source.accepted());
    bound = source.accepted();
    List<ConfigurationPropertyName> properties = propertiesOf(changed);
    handles.follow(properties, view);
    setLogLevels(properties);
  }

  /** Returns whether callbacks and listeners have got a write, or it has failed the check. */
  boolean hasHandled(Setting write) {
    return Objects.equals(toldStamps.get(write.key()), write.stamp());
  }

  /** Returns those of some keys that change a class, with the properties that they change. */
  Map<String, List<ConfigurationPropertyName>> changesOf(
      BindTarget target, Collection<String> some) {
    Map<String, List<ConfigurationPropertyName>> changes = new Placeholders(view).affectedBy(some);
    changes.values().removeIf(properties -> properties.stream().noneMatch(target::covers));
    return changes;
  }

  /** Returns the refusal of the keys of a handle that have failed in a callback. */
  LateRefusal refusalBy(BoundHandle<?> handle, Throwable failure, Set<String> refused) {
    failures.increment();
    return LateRefusal.of(
        handle, failure, bound, refused, key -> !changesOf(handle.target, Set.of(key)).isEmpty());
  }

  private List<ConfigurationPropertyName> propertiesOf(Collection<String> some) {
    return some.isEmpty()
        ? List.of()
        : new Placeholders(view).affectedBy(some).values().stream().flatMap(List::stream).toList();
  }

  private void setLogLevels(List<ConfigurationPropertyName> properties) {
    Object groups =
        application
            .getBeanFactory()
            .getSingleton(LoggingApplicationListener.LOGGER_GROUPS_BEAN_NAME);
    for (ConfigurationPropertyName property : properties) {
      if (LogLevels.LEVELS.isAncestorOf(property)) {
        logLevels.follow(property, view, groups instanceof LoggerGroups known ? known : null);
      }
    }
  }

  /**
   * Calls callbacks and listeners on one thread at a time. One of them may need a lock that a
   * writer holds, so the writer waits only briefly, and then leaves its turn to the other thread.
   */
  private void tell() {
    do {
      try {
        if (!telling.tryLock() && !telling.tryLock(LISTENER_MILLIS, TimeUnit.MILLISECONDS)) {
          return;
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
      try {
        if (isCallingBack) {
          return; // a callback has written, and must not be called while it runs
        }
        Map<String, Long> stamps = callBack();
        contexts.forEach(each -> each.tell(settled));
        toldStamps = stamps;
      } finally {
        telling.unlock();
      }
    } while (hasUntold());
  }

  private synchronized boolean hasUntold() {
    return handles.hasUntold() || !bound.equals(settled) || !toldStamps.equals(boundStamps);
  }

  /** Calls back until nothing fails and nothing is new. Returns the stamps of the table then. */
  private Map<String, Long> callBack() {
    while (true) {
      List<BoundHandle<?>> due;
      Map<String, String> tried;
      synchronized (this) {
        due = handles.takeUntold();
        tried = bound;
        if (due.isEmpty()) {
          settle(tried);
          accepted.settle();
          return boundStamps;
        }
      }
      Map<BoundHandle<?>, Throwable> failed = new LinkedHashMap<>();
      isCallingBack = true;
      due.forEach(handle -> failed.compute(handle, (same, none) -> handle.callBack()));
      isCallingBack = false;
      if (failed.isEmpty()) {
        settle(tried);
      } else {
        refuse(failed, tried);
      }
    }
  }

  private void settle(Map<String, String> values) {
    Set<String> changed = SettingValues.differences(settled, values);
    settled = values;
    refresh.noteSettled(values);
    if (!changed.isEmpty()) {
      log.info(
          "Settings have changed: {}",
          changed.size() > MOST_LOGGED_KEYS ? changed.size() + " keys" : changed);
    }
  }

  private synchronized void refuse(
      Map<BoundHandle<?>, Throwable> failed, Map<String, String> tried) {
    Set<String> changed = SettingValues.differences(settled, tried);
    Set<String> newer = SettingValues.differences(tried, bound);
    List<LateRefusal> late = new ArrayList<>();
    failed.forEach((handle, failure) -> {
      Set<String> refused = changesOf(handle.target, changed).keySet();
      if (refused.isEmpty()) {
        failures.increment();
        log.warn(
            "The {} fails, although none of its settings is new", handle, OneLine.trace(failure));
      } else if (changesOf(handle.target, newer).isEmpty()) { // else it has another object to try
        late.add(refusalBy(handle, failure, refused));
      }
    });
    List<String> refused = late.stream().flatMap(each -> each.keys().stream()).toList();
    change(() -> accepted.goBack(refused, settled, late));
  }
}
