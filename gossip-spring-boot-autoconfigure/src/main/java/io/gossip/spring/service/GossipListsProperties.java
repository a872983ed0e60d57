package io.gossip.spring.service;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties {@code gossip.lists.*}.
 *
 * @param firstWait How long a new member waits for running ones before it answers Eureka's clients,
 *     DNS and Prometheus. 0 suits a laptop or CI. In production, a shorter time can empty their
 *     lists at a restart.
 */
@ConfigurationProperties("gossip.lists")
public record GossipListsProperties(@DefaultValue("1m") Duration firstWait) {}
