package io.gossip.setting;

/**
 * Two writes of one key that did not know each other, as on the two sides of a network partition.
 *
 * @param isOwn whether this node has made the write that has lost
 */
public record SettingConflict(Setting lost, Setting won, boolean isOwn) {}
