package io.gossip.spring.settings;

import java.util.Set;

/**
 * Settings of this application have changed. The {@code Environment} and the
 * {@code @ConfigurationProperties} beans have the new values.
 *
 * @param keys those that were added, changed or deleted
 */
public record SettingsChangedEvent(Set<String> keys) {}
