package io.gossip.spring.otherregistry.seeds;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties {@code gossip.seed-registry.*}.
 *
 * @param enabled Whether members find each other through another registry, such as Eureka.
 */
@ConfigurationProperties("gossip.seed-registry")
public record GossipSeedRegistryProperties(@DefaultValue("false") boolean enabled) {}
