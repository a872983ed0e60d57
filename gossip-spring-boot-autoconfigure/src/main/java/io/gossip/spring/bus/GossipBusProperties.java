package io.gossip.spring.bus;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties {@code gossip.bus.*}.
 *
 * @param allowShutdown Whether this application sends and obeys shutdown events of the bus.
 * @param refreshWhenMissed Whether to refresh after messages were missed, because one of them may
 *     have been a refresh.
 * @param waveInterval Time between two waves of a refresh. Each wave has a tenth of the instances
 *     of a service. 0 refreshes all at once.
 */
@ConfigurationProperties("gossip.bus")
public record GossipBusProperties(
    @DefaultValue("false") boolean allowShutdown,
    @DefaultValue("true") boolean refreshWhenMissed,
    @DefaultValue("2s") Duration waveInterval) {}
