package io.gossip.spring.message;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * The properties {@code gossip.messages.*}.
 *
 * @param bufferSize Most memory for messages: those that wait for other members or for listeners,
 *     and those kept for repairs.
 */
@ConfigurationProperties("gossip.messages")
public record GossipMessagesProperties(@DefaultValue("32MB") DataSize bufferSize) {}
