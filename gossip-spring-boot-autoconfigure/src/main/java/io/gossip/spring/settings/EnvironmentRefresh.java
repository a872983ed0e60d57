package io.gossip.spring.settings;

import io.gossip.membership.OneLine;
import io.gossip.spring.settings.binding.SettingValues;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.ClassUtils;

/**
 * Puts the settings of {@code gossip.settings.refresh-keys} into the environment, and has Spring
 * Cloud refresh the beans. Thread-safe.
 */
final class EnvironmentRefresh {

  private static final String CLOUD_EVENT =
      "org.springframework.cloud.context.environment.EnvironmentChangeEvent";

  private static final Logger log = LoggerFactory.getLogger(EnvironmentRefresh.class);

  private final SettingsBinding binding;

  /** The values with which the beans were created or last refreshed. */
  private volatile Map<String, String> refreshed = Map.of();

  /** All settings at the last time at which no refresh was due. */
  private volatile Map<String, String> lastGood = Map.of();

  EnvironmentRefresh(SettingsBinding binding) {
    this.binding = binding;
  }

  /** Shows the values with which the beans are created. */
  void begin(Map<String, String> settings) {
    refreshed = binding.refreshKeys.select(settings);
    lastGood = settings;
    show(refreshed);
  }

  void noteSettled(Map<String, String> settings) {
    if (!isDue(settings)) {
      lastGood = settings;
    }
  }

  boolean isDue(Map<String, String> settings) {
    return !binding.refreshKeys.select(settings).equals(refreshed);
  }

  /** Returns whether a refresh with this value has ended. */
  boolean hasEnded(String key, @Nullable String value) {
    return Objects.equals(refreshed.get(key), value);
  }

  /**
   * Refreshes if that is due. If it fails, the keys are refused, and the beans get their old
   * values.
   *
   * @param isStarting whether the application does not serve yet
   */
  synchronized void run(boolean isStarting) {
    Map<String, String> settings = binding.settled();
    Map<String, String> tried = binding.refreshKeys.select(settings);
    Set<String> keys = SettingValues.differences(refreshed, tried);
    Map<String, String> accepted = binding.source.accepted();
    if (keys.stream().anyMatch(key -> Objects.equals(accepted.get(key), refreshed.get(key)))) {
      return; // a value has gone back, and what is still due is planned when that has settled
    }
    Throwable failure = keys.isEmpty() ? null : refresh(tried, keys, isStarting);
    if (failure == null) {
      refreshed = tried;
      lastGood = settings;
      return;
    }
    binding.failures.increment();
    Throwable again = refresh(refreshed, keys, isStarting);
    if (again != null) {
      log.warn("The refresh fails with the old values too", OneLine.trace(again));
    }
    // Last, because the outcome "refused" says that the old values are in force.
    LateRefusal late =
        LateRefusal.of("refresh of the beans", failure, settings, keys, keys::contains);
    binding.change(() -> binding.accepted.goBack(keys, lastGood, List.of(late)));
  }

  private @Nullable Throwable refresh(
      Map<String, String> values, Set<String> keys, boolean isStarting) {
    try {
      show(values);
      for (BoundContext each : binding.contexts) {
        if (each.isStarted() && ClassUtils.isPresent(CLOUD_EVENT, each.context.getClassLoader())) {
          CloudRefresh.run(each.context, keys, isStarting);
        }
      }
      return null;
    } catch (Throwable e) { // of the application's code
      return e;
    }
  }

  private void show(Map<String, String> values) {
    binding.source.show(values);
    binding.contexts.forEach(each -> binding.source.placeIn(each.context.getEnvironment()));
  }
}
