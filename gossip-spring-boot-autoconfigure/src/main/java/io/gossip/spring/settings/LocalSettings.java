package io.gossip.spring.settings;

import io.gossip.Settings;
import io.gossip.Subscription;
import io.gossip.setting.Setting;
import io.gossip.setting.SettingRefusedException;
import io.gossip.setting.SettingsListener;
import io.gossip.spring.settings.binding.SettingValues;
import io.gossip.wire.TableEntry;
import io.gossip.wire.TableName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The settings of an application without a node. */
final class LocalSettings implements Settings {

  static final String WRITER = "local";

  private static final int MAX_KEYS = 1000;

  private final Map<String, Setting> entries = new TreeMap<>();

  @Override
  public synchronized Map<String, String> values() {
    Map<String, String> values = new TreeMap<>();
    entries.forEach((key, entry) -> values.put(key, Objects.requireNonNull(entry.value())));
    return Collections.unmodifiableMap(values);
  }

  @Override
  public synchronized List<Setting> entries() {
    return List.copyOf(entries.values());
  }

  @Override
  public synchronized CompletionStage<Void> update(Map<String, @Nullable String> changes) {
    if (SettingValues.with(values(), changes).size() > MAX_KEYS) {
      throw new SettingRefusedException(
          SettingRefusedException.Reason.FULL,
          "there is room for " + MAX_KEYS + " settings: delete some");
    }
    List<TableEntry> writes = new ArrayList<>();
    changes.forEach((key, value) ->
        writes.add(
            new TableEntry(
                TableName.SETTINGS,
                key,
                value,
                System.currentTimeMillis(),
                WRITER,
                List.of(),
                null)));
    for (TableEntry write : writes) {
      if (!write.isValid()) {
        throw new SettingRefusedException(
            SettingRefusedException.Reason.INVALID,
            "a cluster would not take the value of " + write.key() + ": send a shorter text");
      }
    }
    writes.forEach(write ->
        entries.compute(
            write.key(), (key, old) -> write.value() == null ? null : Setting.of(write)));
    return CompletableFuture.allOf();
  }

  @Override
  public Optional<String> whyClosed() {
    return Optional.empty();
  }

  @Override
  public Optional<String> whyReadOnly() {
    return Optional.empty();
  }

  @Override
  public List<Setting> restore(Collection<Setting> stored) {
    return List.copyOf(stored);
  }

  @Override
  public CompletionStage<Void> fetch() {
    return CompletableFuture.allOf();
  }

  /** Tells nothing, because the only writer binds its changes itself. */
  @Override
  public Subscription subscribe(SettingsListener listener) {
    return () -> {};
  }
}
