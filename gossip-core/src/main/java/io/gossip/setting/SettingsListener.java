package io.gossip.setting;

/** Is told when settings change: one call at a time, and never on the I/O thread. */
@FunctionalInterface
public interface SettingsListener {

  /** Handles one or more changes. The present values are in {@link io.gossip.Settings#values}. */
  void onChange();

  /** Handles a value that was in force here, and has lost against a write that did not know it. */
  default void onConflict(SettingConflict conflict) {}

  /** Returns whether the node counts as one that applies settings, because it has this listener. */
  default boolean appliesSettings() {
    return true;
  }
}
