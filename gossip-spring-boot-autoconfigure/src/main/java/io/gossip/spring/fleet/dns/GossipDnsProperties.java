package io.gossip.spring.fleet.dns;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties {@code gossip.dns.*}.
 *
 * @param port Port at which this member answers DNS queries for services, over UDP and TCP. Without
 *     it, there is no DNS server.
 * @param host Address at which the DNS server listens. Everyone who reaches it can read the
 *     addresses of services.
 * @param domain Domain that follows the name of a service.
 */
@ConfigurationProperties("gossip.dns")
public record GossipDnsProperties(
    @Nullable Integer port,
    @DefaultValue("127.0.0.1") String host,
    @DefaultValue("gossip.internal") String domain) {}
