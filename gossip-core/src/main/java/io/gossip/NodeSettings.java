package io.gossip;

import io.gossip.addon.settings.SettingStore;
import io.gossip.membership.Member;
import io.gossip.membership.NodeId;
import io.gossip.setting.Setting;
import io.gossip.setting.SettingUse;
import io.gossip.setting.SettingsListener;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The settings of a {@link GossipNode}. */
record NodeSettings(SettingStore store) implements Settings {
  @Override
  public Map<String, String> values() {
    return store.values();
  }

  @Override
  public List<Setting> entries() {
    return store.entries();
  }

  @Override
  public CompletionStage<Void> update(Map<String, @Nullable String> changes) {
    return store.update(changes);
  }

  @Override
  public CompletionStage<Void> fill(Map<String, String> values) {
    return store.fill(values);
  }

  @Override
  public Optional<String> whyClosed() {
    return store.whyClosed();
  }

  @Override
  public Optional<String> whyReadOnly() {
    return store.whyReadOnly();
  }

  @Override
  public List<Setting> restore(Collection<Setting> stored) {
    return store.restore(stored);
  }

  @Override
  public CompletionStage<Void> fetch() {
    return store.fetch();
  }

  @Override
  public Subscription subscribe(SettingsListener listener) {
    return store.subscribe(listener)::run;
  }

  @Override
  public boolean isFetched() {
    return store.isFetched();
  }

  @Override
  public CompletionStage<Void> fetchFromMember() {
    return store.fetchFromMember();
  }

  @Override
  public CompletionStage<Map<NodeId, SettingUse>> ask(
      Setting write, Collection<Member> members, Duration timeout) {
    return store.ask(write, members, timeout);
  }

  @Override
  public void answerWith(Function<Setting, SettingUse> answers) {
    store.answerWith(answers);
  }
}
