package io.gossip.spring.settings;

import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties {@code gossip.settings.*}.
 *
 * @param keys Comma-separated list of properties that may be set from outside, as shop.limit or
 *     feature.*. Never those of gossip, spring and management.
 */
@ConfigurationProperties("gossip.settings")
public record GossipSettingsProperties(@DefaultValue List<String> keys) {}
