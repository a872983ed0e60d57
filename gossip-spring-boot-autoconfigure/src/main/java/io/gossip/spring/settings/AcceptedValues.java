package io.gossip.spring.settings;

import io.gossip.setting.Setting;
import io.gossip.spring.flag.FlagKind;
import io.gossip.spring.settings.binding.SettingKeys;
import io.gossip.spring.settings.binding.SettingValues;
import io.gossip.spring.settings.binding.SettingsSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which settings of the cluster this application accepts. Refused keys keep their last good
 * values. Any thread may ask; changes need the lock of {@link SettingsBinding}.
 */
final class AcceptedValues {

  final LastGoodValues lastGood = new LastGoodValues();
  final Refusals refusals = new Refusals();
  private final SettingKeys keys;
  private final SettingsSource.Content source;
  private final ValueCheck check;
  private final List<LateRefusal> late = new ArrayList<>();
  private Map<String, String> offered = Map.of();
  private volatile boolean hasFollowedCluster;

  /** Whether the last good values of the cluster may be newer than its own. */
  private boolean isNewcomer = true;

  private boolean wasFetched;

  AcceptedValues(SettingKeys keys, SettingsSource.Content source, ValueCheck check) {
    this.keys = keys;
    this.source = source;
    this.check = check;
  }

  /** Decides about the values of a file. */
  void begin(Map<String, String> stored) {
    offered = stored;
    decide(source.accepted());
  }

  /**
   * Decides about the entries of a table.
   *
   * @param rewritten the keys that have new writes
   * @param self the writer whose updates are complete when they appear
   * @param isFetched whether a member has sent its table
   */
  void offer(List<Setting> entries, Set<String> rewritten, String self, boolean isFetched) {
    Map<String, String> values = AllowedValues.of(keys, entries);
    Set<String> written = SettingValues.differences(offered, values);
    written.addAll(rewritten);
    refusals.written(
        written,
        entries.stream()
            .filter(each -> hasFollowedCluster && !each.writer().equals(self))
            .map(Setting::key)
            .filter(written::contains)
            .toList(),
        System.nanoTime());
    lastGood.read(entries);
    lastGood.takenLater.removeAll(written);
    late.removeIf(each -> written.stream().filter(keys::isAllowed).anyMatch(each.isRetriedBy()));
    offered = values;
    isNewcomer = !wasFetched;
    wasFetched = isFetched;
    if (!written.isEmpty()) {
      decide(source.accepted());
    }
    hasFollowedCluster = true;
  }

  /** Decides again, after a change of something else than the settings. */
  void reconsider() {
    decide(source.accepted());
  }

  /** Gives some keys, and those that go with them, the values that they had earlier. */
  void goBack(Collection<String> refused, Map<String, String> earlier, List<LateRefusal> causes) {
    late.addAll(causes);
    Map<String, String> values = source.accepted();
    decide(SettingValues.with(values, check.withTheirGroups(refused, values, earlier), earlier));
  }

  /** Lets the refusals count, now that no callback is left that could add one. */
  void settle() {
    lastGood.takenLater.addAll(refusals.decide(System.nanoTime()));
    lastGood.takenLater.removeAll(refusals.reasons().keySet());
  }

  /** Returns whether the values in force come from the cluster, and no longer from a file. */
  boolean hasFollowedCluster() {
    return hasFollowedCluster;
  }

  /** Returns the value that gives a flag its kind. What a file has brought may be outdated. */
  @Nullable String modelOf(String flag) {
    String own = hasFollowedCluster ? source.valueOf(flag) : null;
    return own == null || isTakenUnread(flag, own) ? lastGood.find(flag) : own;
  }

  private void decide(Map<String, String> inForce) {
    Set<String> doubtful = new HashSet<>(lastGood.refusedKeys());
    doubtful.removeIf(key -> !isTakenUnread(key, inForce.get(key)));
    ValueCheck.Choice choice = choose(offered, withRecords(inForce, doubtful));
    Map<String, String> accepted = choice.accepted();
    if (isNewcomer) {
      Set<String> refused = new HashSet<>(choice.refusals().keySet());
      refused.removeAll(
          refusals.reasons().keySet()); // their records may be from before their group
      refused.addAll(deletionsThatGoWith(refused));
      Map<String, String> recorded = withRecords(offered, refused);
      if (!recorded.equals(offered)) {
        accepted = choose(recorded, accepted).accepted();
        choice = choose(offered, accepted);
        accepted = choice.accepted();
      }
    }
    refusals.chosen(choice);
    if (!accepted.equals(source.accepted())) {
      source.accept(accepted);
    }
  }

  /** A newcomer has never had a deleted key, so only its record shows the deletion. */
  private Set<String> deletionsThatGoWith(Set<String> refused) {
    Set<String> deleted = new HashSet<>(lastGood.refusedKeys());
    deleted.removeAll(offered.keySet());
    if (!deleted.isEmpty()) {
      deleted.retainAll(
          check.withTheirGroups(
              refused,
              withRecords(offered, deleted),
              SettingValues.with(offered, refused, Map.of())));
    }
    return deleted;
  }

  private ValueCheck.Choice choose(Map<String, String> wanted, Map<String, String> before) {
    Map<String, String> known = new HashMap<>();
    for (LateRefusal each : late) {
      if (each.isIn(wanted)) {
        each.keys().forEach(key -> known.put(key, key + each.cause()));
      }
    }
    return check.choose(wanted, before, known);
  }

  /** Returns the values in which those of some keys that a member has refused are the last good. */
  Map<String, String> withRecords(Map<String, String> values, Collection<String> some) {
    Map<String, @Nullable String> records = new HashMap<>();
    for (String key : some) {
      String good = lastGood.find(key);
      if (lastGood.refusedKeys().contains(key)
          && (good == null || keys.whyRefused(key, good) == null)) {
        records.put(key, good);
      }
    }
    return SettingValues.with(values, records);
  }

  /** Returns whether a flag has a number that its readers at other members have refused. */
  private boolean isTakenUnread(String key, @Nullable String value) {
    return value != null
        && ConfiguredValues.isFlag(SettingKeys.parse(key))
        && FlagKind.of(value) == FlagKind.NUMBER
        && lastGood.isRefused(key, value)
        && lastGood.find(key) != null;
  }
}
