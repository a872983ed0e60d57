package io.gossip.spring.owner;

import java.util.Map;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties {@code gossip.owners.*}.
 *
 * @param header Header that holds the key of a call, by the name of the service. Calls with a key
 *     go to its owner.
 * @param cookie Cookie that holds the key of a call, by the name of the service. A header has
 *     priority.
 */
@ConfigurationProperties("gossip.owners")
public record GossipOwnersProperties(
    @DefaultValue Map<String, String> header, @DefaultValue Map<String, String> cookie) {}
