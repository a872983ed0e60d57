package io.gossip;

import io.gossip.addon.settings.SettingStore;
import io.gossip.membership.Member;
import io.gossip.membership.NodeId;
import io.gossip.setting.Setting;
import io.gossip.setting.SettingUse;
import io.gossip.setting.SettingsListener;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a cluster: keys and values that all members hold, also after their writer has
 * gone. The newest write of a key wins. Thread-safe.
 *
 * <p>A node takes part only if it refuses unencrypted packets, or listens on loopback. Where
 * members sign, it also needs {@link GossipNodeBuilder#settingsAuthority}.
 */
public interface Settings {

  /** Returns the values that this node holds, ordered by key. Unmodifiable. */
  Map<String, String> values();

  /** Returns the last write of each key, deletions included, ordered by key. Unmodifiable. */
  List<Setting> entries();

  /** Sets one key; see {@link #update}. */
  default CompletionStage<Void> set(String key, String value) {
    return update(Map.of(key, value));
  }

  /** Deletes one key; see {@link #update}. */
  default CompletionStage<Void> remove(String key) {
    return update(Collections.singletonMap(key, null));
  }

  /**
   * Changes settings here at once, and tells all members. Never waits for the network. Others may
   * get the keys one by one.
   *
   * @param changes new values by key; {@code null} deletes the key
   * @return completes when two other members hold the changes, or all if there are fewer. It fails
   *     if that takes ten seconds or the node stops; the changes then still spread from here when
   *     they can
   * @throws io.gossip.setting.SettingRefusedException if one of the changes is not allowed
   */
  CompletionStage<Void> update(Map<String, @Nullable String> changes);

  /**
   * Gives initial values to the keys that the cluster has never written or deleted; otherwise like
   * {@link #update}. If this node learns only later of a write or of an earlier initial value, that
   * one wins, and no conflict is reported.
   */
  default CompletionStage<Void> fill(Map<String, String> values) {
    Map<String, @Nullable String> unwritten = new TreeMap<>(values);
    entries().forEach(entry -> unwritten.remove(entry.key()));
    return update(unwritten);
  }

  /** Returns whether an entry comes from {@link #fill}. Its stamp is then a rank, not a time. */
  static boolean isFill(Setting entry) {
    return SettingStore.isFill(entry.stamp());
  }

  /** Returns why the configuration of this node does not let it hold settings, with the remedy. */
  Optional<String> whyClosed();

  /** Returns why this node may not write, with the remedy. */
  Optional<String> whyReadOnly();

  /**
   * Adds stored {@link #entries}, where they are newer than what this node holds. Can be called at
   * any time.
   *
   * @return those that are refused: edited, not signed by the authority, or all if this node holds
   *     no settings
   */
  List<Setting> restore(Collection<Setting> stored);

  /**
   * Asks a member for its settings as soon as this node has joined. Without this call they arrive
   * about a second later. A node with a private key of the authority then signs again what other
   * keys have signed.
   *
   * @return completes when they are here, or when there is no member that could have any; not while
   *     seeds are still being asked
   */
  CompletionStage<Void> fetch();

  /**
   * Returns whether a member has answered a {@link #fetch}. Until then, settings may be missing.
   */
  default boolean isFetched() {
    return true;
  }

  /** Like {@link #fetch}, but it does not complete while this node is alone. */
  default CompletionStage<Void> fetchFromMember() {
    return fetch();
  }

  /**
   * Asks other members what they do with a write.
   *
   * @param timeout at most a minute counts
   * @return completes when all have decided or the time is over, with an answer for each of them
   */
  default CompletionStage<Map<NodeId, SettingUse>> ask(
      Setting write, Collection<Member> members, Duration timeout) {
    return CompletableFuture.completedStage(
        members.stream()
            .collect(
                Collectors.toMap(Member::id, member -> SettingUse.of(SettingUse.State.NO_ANSWER))));
  }

  /**
   * Sets what this node answers to {@link #ask}. The function is called like a listener. Without
   * one, a node whose listeners apply settings answers {@code APPLIED}, and any other {@code
   * UNUSED}.
   */
  default void answerWith(Function<Setting, SettingUse> answers) {}

  /** Calls the listener after each change from now on, this node's own included. */
  Subscription subscribe(SettingsListener listener);
}
