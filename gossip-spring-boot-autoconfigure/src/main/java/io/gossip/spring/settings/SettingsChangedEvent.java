package io.gossip.spring.settings;

import java.util.Set;

/**
 * Settings of this application have changed. Its handles, flags and loggers have the new values. A
 * refresh may still wait for its wave.
 *
 * @param keys those that were added, changed or deleted
 */
public record SettingsChangedEvent(Set<String> keys) {}
