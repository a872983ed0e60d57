package io.gossip.spring.settings;

import io.gossip.Settings;
import io.gossip.setting.Setting;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Decides which settings of the cluster this application accepts, and binds them. The result
 * depends on the present settings only, so that an instance has the same values after a restart.
 * Thread-safe.
 */
final class SettingsBinding {

  /** The values that are accepted, and why the others are not, by key. */
  record Choice(Map<String, String> accepted, Map<String, String> refusals) {}

  private static final long LISTENER_MILLIS = 500;
  private static final Logger log = LoggerFactory.getLogger(SettingsBinding.class);

  final SettingKeys keys;
  final SettingsSource source = new SettingsSource();
  final LongAdder failures = new LongAdder();
  final List<BoundContext> contexts = new CopyOnWriteArrayList<>();
  private final Lock telling = new ReentrantLock();
  private final LogLevels logLevels = new LogLevels();
  private Map<String, String> offered = Map.of();
  private volatile Map<String, String> refusals = Map.of();

  SettingsBinding(SettingKeys keys) {
    this.keys = keys;
  }

  /** Returns the values of the allowed keys. Of two spellings, the newer one counts. */
  Map<String, String> allowed(List<Setting> entries) {
    Map<ConfigurationPropertyName, Setting> newest = new HashMap<>();
    for (Setting entry : entries) {
      if (entry.value() != null && isAllowed(entry.key())) {
        newest.merge(SettingKeys.parse(entry.key()), entry, (a, b) -> a.winsAgainst(b) ? a : b);
      }
    }
    Map<String, String> values = new TreeMap<>();
    newest
        .values()
        .forEach(entry -> values.put(entry.key(), Objects.requireNonNull(entry.value())));
    return values;
  }

  boolean isAllowed(String key) {
    return keys.whyRefused(key, "") == null;
  }

  /** Returns the values with changes, in which {@code null} deletes a key. */
  static Map<String, String> with(
      Map<String, String> values, Map<String, @Nullable String> changes) {
    Map<String, String> changed = new TreeMap<>(values);
    changes.forEach((key, value) -> changed.compute(key, (same, old) -> value));
    return changed;
  }

  /** Checks values, and changes nothing. */
  Choice choose(Map<String, String> values) {
    Map<String, String> refused = new TreeMap<>();
    Map<String, String> accepted = new TreeMap<>();
    values.forEach(
        (key, value) -> {
          String reason = keys.whyRefused(key, value);
          if (reason == null) {
            accepted.put(key, value);
          } else {
            refused.put(key, reason);
          }
        });
    for (BoundContext each : contexts) {
      refused.putAll(each.trial.refusals(accepted));
      accepted.keySet().removeAll(refused.keySet());
    }
    return new Choice(accepted, refused);
  }

  /**
   * Adds a context before its beans are created, with the values of the file if it has read one.
   */
  synchronized void add(BoundContext context, Supplier<@Nullable Map<String, String>> stored) {
    contexts.add(context);
    accept(Objects.requireNonNullElse(stored.get(), offered));

    context.createdWith(source.values());
  }

  /** Lets a context follow, now that its beans exist. */
  void start(BoundContext context) {
    synchronized (this) {
      context.start();
      follow();
    }
    tell();
  }

  /** Binds what the node holds now, and returns whether a value has changed. */
  boolean apply(Settings table) {
    boolean hasChanged;
    synchronized (this) {
      Map<String, String> values = allowed(table.entries());
      if (!values.equals(offered)) {
        accept(values);
      }
      hasChanged = follow();
    }
    tell();
    return hasChanged;
  }

  /** Returns why allowed keys are not accepted. */
  Map<String, String> refusals() {
    return refusals;
  }

  private void accept(Map<String, String> values) {
    Choice choice = choose(values);
    choice.refusals.forEach(
        (key, reason) -> {
          if (!reason.equals(refusals.get(key))) {
            log.warn("A setting of the cluster is not used here: {}", reason);
          }
        });
    offered = values;
    refusals = choice.refusals;
    logLevels.follow(source.values().keySet(), choice.accepted.keySet());
    source.set(choice.accepted);
    contexts.forEach(each -> source.placeIn(each.context.getEnvironment()));
  }

  private boolean follow() {
    boolean hasChanged = false;
    for (BoundContext each : contexts) {
      hasChanged |= each.follow(source.values());
    }
    return hasChanged;
  }

  /**
   * Calls listeners on one thread at a time. A listener may need a lock that a writer holds, so the
   * writer waits only briefly, and then leaves its events to the thread of that listener.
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
        contexts.forEach(BoundContext::tell);
      } finally {
        telling.unlock();
      }
    } while (contexts.stream().anyMatch(BoundContext::hasUntold));
  }
}
