package io.gossip.spring.settings;

import io.gossip.Settings;
import io.gossip.setting.Setting;
import io.gossip.setting.SettingRefusedException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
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

  /** Takes the records among the entries of a table, and returns whether they have changed. */
  boolean read(List<Setting> entries) {
    Map<String, Setting> before = held;
    held =
        entries.stream()
            .filter(entry -> isRecord(entry.key()))
            .collect(Collectors.toMap(Setting::key, entry -> entry, (one, other) -> other));
    handled.values().retainAll(entries);
    refusedWrites =
        entries.stream()
            .filter(this::isRefused)
            .collect(Collectors.toMap(Setting::key, entry -> entry, (one, other) -> other));
    return !held.equals(before);
  }

  /**
   * Returns stored writes with the last good values in place of refused ones, which could fail a
   * start.
   *
   * @param isExempt keys whose values need no such care
   */
  List<Setting> withoutRefused(List<Setting> writes, Predicate<String> isExempt) {
    return writes.stream()
        .map(write ->
            isRefused(write) && !isExempt.test(write.key())
                ? new Setting(
                    write.key(), find(write.key()), write.stamp(), write.writer(), write.proof())
                : write)
        .toList();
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
   * Writes the record for a refused write, unless another member has done so, or this one may not.
   */
  void keep(Settings table, Setting refused, @Nullable String value) {
    Setting kept = held.get(recordOf(refused.key()));
    boolean isKept =
        kept != null
            && (value == null
                ? kept.value() != null || isAfter(kept, refused)
                : kept.value() != null && isAfter(kept, refused));
    // The stamps say nothing if the clock of the writer was ahead.
    if (!isKept
        && table.whyReadOnly().isEmpty()
        && !refused.equals(handled.put(refused.key(), refused))) {
      write(table, refused.key(), value);
    }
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

  /** Records that a write is good itself, unless this member may not write. */
  void noteGood(Settings table, Setting write) {
    if (takenLater.remove(write.key()) && table.whyReadOnly().isEmpty()) {
      write(table, write.key(), write.value());
    }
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
    try {
      table.update(Collections.singletonMap(recordOf(key), value));
    } catch (SettingRefusedException e) {
      log.warn(
          "The last good value of {} will not survive a restart ({}): set a valid one",
          key,
          e.getMessage());
    }
  }
}
