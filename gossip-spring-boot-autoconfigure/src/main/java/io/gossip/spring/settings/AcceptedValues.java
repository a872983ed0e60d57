package io.gossip.spring.settings;

import io.gossip.setting.Setting;
import io.gossip.spring.flag.FlagKind;
import io.gossip.spring.settings.binding.KeyReads;
import io.gossip.spring.settings.binding.SettingKeys;
import io.gossip.spring.settings.binding.SettingsSource;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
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
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Decides which settings of the cluster this application accepts, and puts them into its
 * environment. A refused value leaves the last good one in force. Any thread may ask; changes need
 * the lock of {@link SettingsBinding}.
 */
final class AcceptedValues {

  /** The values that are accepted, and why the others are not, by key. */
  record Choice(Map<String, String> accepted, Map<String, String> refusals) {}

  private static final int MOST_TRIED_ALONE = 64;
  private static final Logger log = LoggerFactory.getLogger(AcceptedValues.class);

  final LastGoodValues lastGood = new LastGoodValues();

  private final SettingKeys keys;
  private final SettingsSource source;
  private final List<BoundContext> contexts;
  private Map<String, String> offered = Map.of();
  private final Map<String, LateRefusal> lateRefusals = new HashMap<>();
  private final Map<String, String> inRetry = new ConcurrentHashMap<>();
  private volatile boolean hasFollowedCluster;
  private volatile Map<String, String> refusals = Map.of();

  AcceptedValues(SettingKeys keys, SettingsSource source, List<BoundContext> contexts) {
    this.keys = keys;
    this.source = source;
    this.contexts = contexts;
  }

  /** Returns the values with changes, in which {@code null} deletes a key. */
  static Map<String, String> with(
      Map<String, String> values, Map<String, @Nullable String> changes) {
    Map<String, String> changed = new TreeMap<>(values);
    changes.forEach((key, value) -> changed.compute(key, (same, old) -> value));
    return changed;
  }

  /** Checks values, and changes nothing. Of two that do not go together, the one in force stays. */
  Choice choose(Map<String, String> values) {
    Map<String, String> refused = new TreeMap<>();
    Map<String, String> accepted = new LinkedHashMap<>();
    Map<String, String> inForce = source.values();
    values.entrySet().stream()
        .sorted(Comparator.comparing(each -> !each.getValue().equals(inForce.get(each.getKey()))))
        .forEach(each -> {
          String reason = keys.whyRefused(each.getKey(), each.getValue());
          if (reason == null) {
            accepted.put(each.getKey(), each.getValue());
          } else {
            refused.put(each.getKey(), reason);
          }
        });
    for (BoundContext each : values.isEmpty() ? List.<BoundContext>of() : contexts) {
      KeyReads.ignoring(() -> {
        ConfiguredValues configured = new ConfiguredValues(each.context.getEnvironment(), keys);
        refused.putAll(
            new FlagRules(configured, each, lastGood)
                .refusals(accepted, hasFollowedCluster ? this::lastGoodOf : lastGood::find));
        refused.putAll(configured.refusals(accepted));
        refused.putAll(each.trial.encrypted(accepted));
        accepted.keySet().removeAll(refused.keySet());
        refused.putAll(each.trial.refusals(accepted));
        accepted.keySet().removeAll(refused.keySet());
      });
    }
    return new Choice(accepted, refused);
  }

  /** Returns why keys must not be deleted, if only these values remain. */
  Map<String, String> refusedDeletions(Map<String, String> values) {
    Set<String> deleted = new HashSet<>(source.values().keySet());
    deleted.addAll(lastGood.refusedKeys());
    deleted.removeIf(key -> values.containsKey(key) || !keys.isAllowed(key));
    Map<String, String> reasons = new TreeMap<>();
    for (BoundContext each : deleted.isEmpty() ? List.<BoundContext>of() : contexts) {
      for (String key : KeyReads.ignoredIn(() -> each.trial.needed(deleted, values))) {
        reasons.put(
            key,
            key
                + " cannot be deleted, because a bean, handle or placeholder has no default for it: set another value, or configure one");
      }
    }
    return reasons;
  }

  /** Decides again for a new context, about the values of its file if it has one. */
  void begin(@Nullable Map<String, String> stored) {
    accept(Objects.requireNonNullElse(stored, offered));
  }

  /** Decides about the entries of a table, in which these keys have new writes. */
  void offer(List<Setting> entries, Set<String> rewritten) {
    Map<String, String> values = AllowedValues.of(keys, entries);
    boolean hasNewRecords = lastGood.read(entries);
    Set<String> written = new HashSet<>(rewritten);
    written.addAll(BoundContext.differences(offered, values));
    if (forgetLateRefusals(written) || hasNewRecords || !values.equals(offered)) {
      accept(values);
    }
  }

  /**
   * Accepts the last good values of refused writes that are new here, and returns whether there are
   * any. Other values may be good only beside them.
   */
  boolean offerLastGood(List<Setting> entries, Set<String> rewritten) {
    LastGoodValues records = new LastGoodValues();
    records.read(entries);
    List<Setting> earlier =
        records.withoutRefused(
            entries, key -> !rewritten.contains(key) || source.valueOf(key) != null);
    if (earlier.equals(entries)) {
      return false;
    }
    accept(AllowedValues.of(keys, earlier));
    return true;
  }

  /** Notes that the values in force come from the cluster, and no longer from a file. */
  void noteFollowedCluster() {
    hasFollowedCluster = true;
  }

  boolean hasFollowedCluster() {
    return hasFollowedCluster;
  }

  /** Goes back to the last good values, and returns whether any refusal is new. */
  boolean refuse(List<LateRefusal> late) {
    int before = lateRefusals.size();
    late.forEach(each -> lateRefusals.putIfAbsent(each.key(), each));
    if (lateRefusals.size() == before) {
      return false;
    }
    accept(offered);
    return true;
  }

  /** Accepts the values of keys again that a bean has refused. */
  void tryAgain(List<String> refused) {
    refused.forEach(lateRefusals::remove);
    accept(offered);
  }

  /** Returns some of the keys that have failed only together with others. */
  List<String> refusedTogether() {
    return lateRefusals.values().stream()
        .filter(late -> late.kind() == LateRefusal.Kind.TOGETHER)
        .map(LateRefusal::key)
        .sorted()
        .limit(MOST_TRIED_ALONE)
        .toList();
  }

  /** Returns the keys with which each bean could not be built or initialized. */
  Map<String, List<String>> refusedByBean() {
    return lateRefusals.values().stream()
        .filter(late -> late.kind() != LateRefusal.Kind.SETTER)
        .collect(
            Collectors.groupingBy(
                LateRefusal::bean, Collectors.mapping(LateRefusal::key, Collectors.toList())));
  }

  /** Like {@link #tryAgain}, but the keys count as refused until {@link #endRetry}. */
  void beginRetry(List<String> refused) {
    refused.forEach(key -> inRetry.compute(key, (same, old) -> refusals.get(key)));
    tryAgain(refused);
  }

  void endRetry(List<String> refused) {
    refused.forEach(inRetry::remove);
    refused.forEach(key -> lateRefusals.computeIfPresent(key, (same, late) -> late.alone()));
    noteTaken(refused);
  }

  /** Notes those of some refused keys that are accepted now. */
  void noteTaken(Collection<String> refused) {
    refused.stream().filter(key -> !refusals.containsKey(key)).forEach(lastGood.takenLater::add);
  }

  /** Returns the reason that the writer of a key is told. */
  @Nullable String whyRefused(String key) {
    String reason = refusals.get(key);
    return reason != null ? reason : inRetry.get(key);
  }

  /** Returns why allowed keys are not accepted. */
  Map<String, String> refusals() {
    return refusals;
  }

  private void accept(Map<String, String> values) {
    Choice choice = chooseWithLastGood(values);
    choice.refusals.forEach((key, reason) -> {
      if (!reason.equals(refusals.get(key))) {
        log.warn("A setting of the cluster is not used here: {}", reason);
      }
    });
    offered = values;
    refusals = choice.refusals;
    lastGood.takenLater.removeAll(refusals.keySet());

    source.set(choice.accepted);
    contexts.forEach(each -> source.placeIn(each.context.getEnvironment()));
  }

  private Choice chooseWithLastGood(Map<String, String> values) {
    Map<String, String> candidates = new TreeMap<>(values);
    Map<String, String> reasons = refusedDeletions(values);
    reasons.keySet().forEach(key -> candidates.compute(key, (same, none) -> lastGoodOf(key)));
    lateRefusals.forEach((key, late) -> {
      reasons.put(key, late.reason());
      String good = late.lastGood() != null ? late.lastGood() : lastGood.find(key);
      candidates.compute(key, (same, refused) -> good);
    });
    Choice choice =
        new Fallbacks(candidates, this::choose, this::lastGoodOf)
            .choose(key ->
                lastGood.refusedKeys().contains(key)
                    || (refusals.containsKey(key)
                        && Objects.equals(offered.get(key), values.get(key))));
    choice.refusals.forEach(reasons::putIfAbsent);
    return new Choice(choice.accepted, reasons);
  }

  /** What a file has brought may be older than the record of the cluster. */
  private @Nullable String lastGoodOf(String key) {
    String own = source.valueOf(key);
    String recorded = lastGood.find(key);
    return own == null || (recorded != null && (!hasFollowedCluster || isTakenUnread(key, own)))
        ? recorded
        : own;
  }

  /** Returns whether a flag has a number that its readers at other members have refused. */
  private boolean isTakenUnread(String key, String value) {
    return ConfiguredValues.isFlag(SettingKeys.parse(key))
        && FlagKind.of(value) == FlagKind.NUMBER
        && lastGood.isRefused(key, value);
  }

  private boolean forgetLateRefusals(Set<String> written) {
    if (lateRefusals.isEmpty()) {
      return false;
    }
    Set<ConfigurationPropertyName> parents =
        written.stream().map(key -> SettingKeys.parse(key).getParent()).collect(Collectors.toSet());
    return lateRefusals
        .values()
        .removeIf(late ->
            written.contains(late.key())
                || (late.kind() == LateRefusal.Kind.SETTER
                    && parents.contains(SettingKeys.parse(late.key()).getParent())));
  }
}
