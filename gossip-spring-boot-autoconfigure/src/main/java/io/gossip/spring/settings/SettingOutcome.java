package io.gossip.spring.settings;

import io.gossip.membership.NodeId;
import io.gossip.setting.SettingUse;
import io.gossip.setting.SettingUse.State;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What the members do with the last write of a key. Members are given by their ids, with a reason
 * where there is one.
 *
 * @param value {@code null} if the key is deleted or was never written
 * @param complete whether there are members, and each has applied the value, has refreshed, or does
 *     not use the key
 * @param members the number of members that were asked, which may include this one
 * @param applied the number of members whose handles, flags or loggers have the value
 * @param refreshed the number of members that have put the value into their environment, and whose
 *     refresh has ended. Their handles have it too
 * @param appliedBy the members of both these numbers
 * @param refused those that keep their last good value, or where something keeps the new one from
 *     working
 * @param needRestart members of an earlier version, whose beans read the key only at the start
 * @param waiting those that wait for the write, for more keys or for their wave
 * @param notAnswered those whose answer has not come in time
 * @param notUsing those where no handle, flag or logger has the key
 * @param warning points out a key that no member uses, a deletion without effect, or a value that
 *     is not the expected one
 */
public record SettingOutcome(
    String key,
    @Nullable String value,
    boolean complete,
    int members,
    int applied,
    int refreshed,
    List<String> appliedBy,
    Map<String, String> refused,
    Map<String, String> needRestart,
    List<String> waiting,
    List<String> notAnswered,
    List<String> notUsing,
    @Nullable String warning) {

  static SettingOutcome of(String key, @Nullable String value, Map<NodeId, SettingUse> uses) {
    int applied = ids(uses, State.APPLIED).size();
    int refreshed = Collections.frequency(uses.values(), LocalUse.REFRESHED);
    List<String> notUsing = ids(uses, State.UNUSED);
    String unused =
        uses.isEmpty()
            ? "no member has this service"
            : "no member has a handle or a flag with " + key + ": check its spelling";
    return new SettingOutcome(
        key,
        value,
        !uses.isEmpty() && applied + notUsing.size() == uses.size(),
        uses.size(),
        applied - refreshed,
        refreshed,
        ids(uses, State.APPLIED),
        reasons(uses, State.REFUSED),
        reasons(uses, State.NEEDS_RESTART),
        ids(uses, State.WAITING, State.UNDECIDED),
        ids(uses, State.NO_ANSWER),
        notUsing,
        notUsing.size() == uses.size() ? unused : null);
  }

  static SettingOutcome notAsked(String key, @Nullable String value, String warning) {
    return new SettingOutcome(
        key, value, false, 0, 0, 0, List.of(), Map.of(), Map.of(), List.of(), List.of(), List.of(),
        warning);
  }

  SettingOutcome withWarning(String text) {
    return with(value, text);
  }

  SettingOutcome withValue(String shown) {
    return with(shown, warning);
  }

  private SettingOutcome with(@Nullable String shown, @Nullable String text) {
    return new SettingOutcome(
        key,
        shown,
        complete,
        members,
        applied,
        refreshed,
        appliedBy,
        refused,
        needRestart,
        waiting,
        notAnswered,
        notUsing,
        text);
  }

  private static List<String> ids(Map<NodeId, SettingUse> uses, State... states) {
    return List.copyOf(reasons(uses, states).keySet());
  }

  private static Map<String, String> reasons(Map<NodeId, SettingUse> uses, State... states) {
    Map<String, String> found = new TreeMap<>();
    uses.forEach((id, use) -> {
      if (List.of(states).contains(use.state())) {
        found.put(id.value(), use.detail());
      }
    });
    return Collections.unmodifiableMap(found);
  }
}
