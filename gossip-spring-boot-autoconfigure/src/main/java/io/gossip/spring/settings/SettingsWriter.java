package io.gossip.spring.settings;

import io.gossip.Settings;
import io.gossip.setting.Setting;
import io.gossip.setting.SettingRefusedException;
import io.gossip.setting.SettingRefusedException.Reason;
import io.gossip.spring.settings.binding.SettingKeys;
import io.gossip.spring.settings.binding.SettingValues;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Checks changes against the rules and the handles of this application, and writes them.
 * Thread-safe.
 */
final class SettingsWriter {

  /** The entries that were written, and the confirmation by other members. */
  record Written(List<Setting> entries, CompletionStage<Void> held) {}

  final LongAdder accepted = new LongAdder();
  final LongAdder refused = new LongAdder();

  private final Settings table;
  private final SettingsBinding binding;
  private final RefusalWatch watch;

  SettingsWriter(Settings table, SettingsBinding binding, RefusalWatch watch) {
    this.table = table;
    this.binding = binding;
    this.watch = watch;
  }

  Written write(Map<String, @Nullable String> changes) {
    return write(changes, table::update);
  }

  /** Writes initial values, after the same checks. */
  void fill(Map<String, String> values) {
    write(new LinkedHashMap<>(values), spelled -> table.fill(values));
  }

  private synchronized Written write(
      Map<String, @Nullable String> changes,
      Function<Map<String, @Nullable String>, CompletionStage<Void>> commit) {
    try {
      table
          .whyReadOnly()
          .ifPresent(reason -> {
            throw new SettingRefusedException(Reason.NOT_ALLOWED, reason);
          });
      Map<String, @Nullable String> spelled = inHeldSpelling(changes);
      checkBrackets(spelled);
      checkValues(spelled);
      for (String key : List.copyOf(spelled.keySet())) {
        if (spelled.get(key) == null && binding.accepted.lastGood.find(key) != null) {
          spelled.put(LastGoodValues.recordOf(key), null);
        }
      }
      Map<String, Setting> previous =
          table.entries().stream().collect(Collectors.toMap(Setting::key, entry -> entry));
      CompletionStage<Void> held = commit.apply(spelled);
      accepted.increment();
      List<Setting> written =
          table.entries().stream().filter(entry -> spelled.containsKey(entry.key())).toList();
      written.forEach(entry -> watch.add(entry, previous.get(entry.key())));
      return new Written(written, held);
    } catch (SettingRefusedException e) {
      refused.increment();
      throw e;
    }
  }

  /**
   * Uses the spelling that the cluster has, and deletes further ones, which a partition can leave.
   */
  private Map<String, @Nullable String> inHeldSpelling(Map<String, @Nullable String> changes) {
    Map<ConfigurationPropertyName, List<String>> held =
        table.values().keySet().stream()
            .filter(binding.keys::isAllowed)
            .collect(Collectors.groupingBy(SettingKeys::parse));
    Map<String, @Nullable String> spelled = new LinkedHashMap<>();
    UnaryOperator<String> forNewKey = binding.configured()::flagAsConfigured;
    changes.forEach((key, value) -> {
      String reason = binding.keys.whyRefused(key, "");
      if (reason != null) {
        throw new SettingRefusedException(Reason.NOT_ALLOWED, reason);
      }
      List<String> spellings =
          held.computeIfAbsent(SettingKeys.parse(key), name -> List.of(forNewKey.apply(key)));
      String confusion =
          spellings.contains(key) ? null : Spellings.whyConfused(key, spellings.get(0));
      if (confusion == null && value != null) {
        confusion = Spellings.whyOtherLogger(key, spellings.get(0));
      }
      if (confusion != null) {
        throw new SettingRefusedException(Reason.INVALID, confusion);
      }
      spellings.forEach(spelling -> spelled.putIfAbsent(spelling, null));
      if (value != null && spelled.put(spellings.get(0), value) != null) {
        throw new SettingRefusedException(
            Reason.INVALID, key + " is given in two spellings: keep one");
      }
    });
    return spelled;
  }

  private void checkBrackets(Map<String, @Nullable String> changes) {
    Map<String, String> held = table.values();
    Map<String, String> staying = new HashMap<>();
    held.keySet().stream()
        .filter(key -> changes.getOrDefault(key, "") != null)
        .forEach(key -> staying.put(Spellings.withDots(key), key));
    for (String key : changes.keySet()) {
      String reason =
          held.containsKey(key)
              ? null
              : Spellings.whyDoubled(key, staying.putIfAbsent(Spellings.withDots(key), key));
      if (reason != null) {
        throw new SettingRefusedException(Reason.INVALID, reason);
      }
    }
  }

  /**
   * Changes must pass beside the values in force, or together with those that this member refuses
   * so far, for which they may be the cure.
   */
  private void checkValues(Map<String, @Nullable String> changes) {
    Map<String, String> held = AllowedValues.of(binding.keys, table.entries());
    Map<String, String> inForce =
        SettingValues.with(held, binding.accepted.refusals.keys(), binding.source.accepted());
    Map<String, String> refusals = refusals(held, changes, inForce);
    if (!Collections.disjoint(refusals.keySet(), changes.keySet())) {
      refusals = held.equals(inForce) ? refusals : refusals(inForce, changes, inForce);
      if (!refusals.isEmpty()) {
        throw new SettingRefusedException(Reason.INVALID, refusals.values().iterator().next());
      }
    }
  }

  private Map<String, String> refusals(
      Map<String, String> values,
      Map<String, @Nullable String> changes,
      Map<String, String> inForce) {
    return binding.check.choose(SettingValues.with(values, changes), inForce, Map.of()).refusals();
  }
}
