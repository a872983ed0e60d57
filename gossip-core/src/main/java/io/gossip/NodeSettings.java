package io.gossip;

import io.gossip.netty.SettingStore;
import io.gossip.setting.Setting;
import io.gossip.setting.SettingsListener;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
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
}
