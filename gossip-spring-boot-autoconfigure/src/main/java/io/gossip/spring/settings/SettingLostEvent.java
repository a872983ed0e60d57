package io.gossip.spring.settings;

import io.gossip.setting.Setting;

/**
 * A write of this member has lost against a newer one that did not know it, as after a network
 * partition.
 *
 * @param won what all members hold now
 */
public record SettingLostEvent(Setting lost, Setting won) {}
