package io.gossip.spring.settings;

import io.gossip.Settings;
import io.gossip.setting.Setting;
import io.gossip.setting.SettingRefusedException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The values that were in force before one that members refuse. They are settings themselves, under
 * {@code gossip.last-good.<key>}, so that a member still has them after its restart. Thread-safe.
 */
final class LastGoodValues {
  private static final String PREFIX = "gossip.last-good.";
  private static final Logger log = LoggerFactory.getLogger(LastGoodValues.class);

  private volatile Map<String, Setting> held = Map.of();
  private volatile Map<String, Setting> refusedWrites = Map.of();
  private final Map<String, Setting> handled = new ConcurrentHashMap<>();

  /** Keys whose last write was refused here, until another key allowed it. */
  final Set<String> takenLater = ConcurrentHashMap.newKeySet();

  static boolean isRecord(String key) {
    return key.startsWith(PREFIX);
  }

  static String recordOf(String key) {
    return PREFIX + key;
  }

  /** Takes the records among the entries of a table. */
  void read(List<Setting> entries) {
    held =
        entries.stream()
            .filter(entry -> isRecord(entry.key()))
            .collect(Collectors.toMap(Setting::key, entry -> entry, (one, other) -> other));
    handled.values().retainAll(entries);
    refusedWrites =
        entries.stream()
            .filter(this::isRefused)
            .collect(Collectors.toMap(Setting::key, entry -> entry, (one, other) -> other));
  }

  /** Returns the keys whose last write some member has refused. */
  Set<String> refusedKeys() {
    return refusedWrites.keySet();
  }

  @Nullable String find(String key) {
    Setting kept = held.get(recordOf(key));
    return kept == null ? null : kept.value();
  }

  /**
   * Writes the record for members without the private key. A previous value that was refused too
   * does not replace it.
   */
  void keepForOthers(Settings table, String key, @Nullable Setting previous) {
    String value = previous == null ? null : previous.value();
    write(table, key, previous != null && isRefused(previous) ? find(key) : value);
  }

  /**
   * Writes the records for refused writes, unless another member has done so, or this one may not.
   * They go into one update, so that a new member does not get a part of them.
   */
  void keep(Settings table, List<Setting> refused, Map<String, String> inForce) {
    Map<String, @Nullable String> values = new TreeMap<>();
    for (Setting write : table.whyReadOnly().isEmpty() ? refused : List.<Setting>of()) {
      String value = inForce.get(write.key());
      Setting kept = held.get(recordOf(write.key()));
      boolean isKept =
          kept != null
              && (value == null
                  ? kept.value() != null || isAfter(kept, write)
                  : kept.value() != null && isAfter(kept, write));
      // The stamps say nothing if the clock of the writer was ahead.
      if (!isKept && !write.equals(handled.put(write.key(), write))) {
        values.put(write.key(), value);
      }
    }
    write(table, values);
  }

  /**
   * Returns the writes that were taken later, but whose records still have the values from before.
   * A start would mix those with the keys that need the new ones.
   */
  List<Setting> withOutdatedRecords() {
    return withOtherRecords().stream().filter(write -> takenLater.contains(write.key())).toList();
  }

  /** Returns the refused writes that a start would replace with other values. */
  List<Setting> withOtherRecords() {
    return refusedWrites.values().stream()
        .filter(write -> !Objects.equals(find(write.key()), write.value()))
        .toList();
  }

  /** Records that a write is good itself, for members without the private key. */
  void noteGoodForOthers(Settings table, Setting write) {
    write(table, write.key(), write.value());
  }

  /** Records that writes are good themselves, unless this member may not write. */
  void noteGood(Settings table, List<Setting> writes) {
    Map<String, @Nullable String> values = new TreeMap<>();
    for (Setting write : writes) {
      if (takenLater.remove(write.key()) && table.whyReadOnly().isEmpty()) {
        values.put(write.key(), write.value());
      }
    }
    write(table, values);
  }

  /** Returns whether this is the last value of a key, and some member has refused it. */
  boolean isRefused(String key, String value) {
    Setting write = refusedWrites.get(key);
    return write != null && value.equals(write.value());
  }

  private boolean isRefused(Setting write) {
    Setting kept = held.get(recordOf(write.key()));
    return kept != null && (write.value() != null || kept.value() != null) && isAfter(kept, write);
  }

  private static boolean isAfter(Setting kept, Setting write) {
    return kept.stamp() >= write.stamp();
  }

  private static void write(Settings table, String key, @Nullable String value) {
    write(table, Collections.singletonMap(key, value));
  }

  private static void write(Settings table, Map<String, @Nullable String> values) {
    Map<String, @Nullable String> records = new TreeMap<>();
    values.forEach((key, value) -> records.put(recordOf(key), value));
    try {
      if (!records.isEmpty()) {
        table.update(records);
      }
    } catch (SettingRefusedException e) {
      log.warn(
          "The last good values of {} will not survive a restart ({}): set valid ones",
          values.keySet(),
          e.getMessage());
    }
  }
}
