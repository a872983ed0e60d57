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
 * @param complete whether there are members, and each has applied the value or does not use the key
 * @param members the number of members that were asked, which may include this one
 * @param applied the number of members where all that reads the key has the value
 * @param refused those that keep their last good value
 * @param needRestart those where something reads the key only at the start
 * @param waiting those that wait for the write or for their wave
 * @param notAnswered those whose answer has not come in time
 * @param notUsing those where nothing has read the key so far
 * @param warning points out a key that no member uses, a deletion without effect, or a value that
 *     is not the expected one
 */
public record SettingOutcome(
    String key,
    @Nullable String value,
    boolean complete,
    int members,
    int applied,
    Map<String, String> refused,
    Map<String, String> needRestart,
    List<String> waiting,
    List<String> notAnswered,
    List<String> notUsing,
    @Nullable String warning) {

  static SettingOutcome of(String key, @Nullable String value, Map<NodeId, SettingUse> uses) {
    int applied = ids(uses, State.APPLIED).size();
    List<String> notUsing = ids(uses, State.UNUSED);
    String unused =
        uses.isEmpty()
            ? "no member has this service"
            : "no member has read " + key + " so far: check its spelling";
    return new SettingOutcome(
        key,
        value,
        !uses.isEmpty() && applied + notUsing.size() == uses.size(),
        uses.size(),
        applied,
        reasons(uses, State.REFUSED),
        reasons(uses, State.NEEDS_RESTART),
        ids(uses, State.WAITING, State.UNDECIDED),
        ids(uses, State.NO_ANSWER),
        notUsing,
        notUsing.size() == uses.size() ? unused : null);
  }

  static SettingOutcome notAsked(String key, @Nullable String value, String warning) {
    return new SettingOutcome(
        key, value, false, 0, 0, Map.of(), Map.of(), List.of(), List.of(), List.of(), warning);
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
