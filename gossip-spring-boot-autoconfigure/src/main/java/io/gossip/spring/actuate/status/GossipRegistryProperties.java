package io.gossip.spring.actuate.status;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * The properties {@code gossip.registry.*}.
 *
 * @param authority Name of the SSL bundle with the Ed25519 keys that sign registrations from
 *     outside, and statuses that are set for other instances. Members that sign need it for both.
 */
@ConfigurationProperties("gossip.registry")
public record GossipRegistryProperties(@Nullable String authority) {}
