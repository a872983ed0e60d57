package io.gossip.spring.settings;

import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Properties that are changed at run time for the whole cluster. They reach handles, flags and log
 * levels, and the {@code Environment} only with {@code gossip.settings.refresh-keys}. The newest
 * write of a key wins. With {@code gossip.enabled=false} they change in this application only.
 * Thread-safe.
 */
public interface ClusterSettings {

  /**
   * Where a write is kept, apart from the memory of this process.
   *
   * @param heldByOthers whether two other members have confirmed it, or the only other one. Members
   *     of a version without settings do not count
   * @param stored whether it is in {@code gossip.settings.file}
   */
  record Receipt(boolean heldByOthers, boolean stored) {}

  /** Returns the settings that this application has accepted, ordered by key. Unmodifiable. */
  Map<String, String> values();

  /**
   * Binds the properties below a prefix to an object that follows the settings, and refreshes of
   * the configuration. It is bound and validated like a class with
   * {@code @ConfigurationProperties}. From now on, this member refuses a value with which that
   * fails.
   *
   * @param prefix as in {@code shop} or {@code shop.billing-client}
   * @return the same handle for the same arguments
   * @throws org.springframework.boot.context.properties.bind.BindException if the configuration
   *     itself is not valid
   */
  default <T> SettingsHandle<T> bind(String prefix, Class<T> type) {
    throw new UnsupportedOperationException(getClass().getName() + " has no handles");
  }

  /** Sets one key; see {@link #update}. */
  default CompletionStage<Receipt> set(String key, String value) {
    return update(Map.of(key, value));
  }

  /** Deletes one key, so that its configured value or default counts again; see {@link #update}. */
  default CompletionStage<Receipt> remove(String key) {
    return update(Collections.singletonMap(key, null));
  }

  /**
   * Changes settings, binds them here before it returns, and tells all members.
   *
   * @param changes new values by key; {@code null} deletes the key
   * @return completes within ten seconds, and never with an exception
   * @throws io.gossip.setting.SettingRefusedException if a key is not in {@code
   *     gossip.settings.keys}, a value cannot be bound, this member may not write, or no member has
   *     a file
   */
  CompletionStage<Receipt> update(Map<String, @Nullable String> changes);

  /** Asks all members what they do with the last write of a key. Blocks for up to two seconds. */
  default SettingOutcome outcome(String key) {
    return SettingOutcome.notAsked(key, values().get(key), "these settings have no members");
  }

  /**
   * Blocks until the outcome for a value is {@linkplain SettingOutcome#complete complete}, a member
   * has refused it, or the time is over.
   *
   * @param service {@code null} for all members
   * @param timeout at most ten minutes count
   */
  default SettingOutcome awaitApplied(
      String key, String value, @Nullable String service, Duration timeout) {
    return outcome(key);
  }
}
