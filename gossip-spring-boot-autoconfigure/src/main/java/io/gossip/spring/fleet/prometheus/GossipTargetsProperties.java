package io.gossip.spring.fleet.prometheus;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties {@code gossip.targets.*}.
 *
 * @param keepFailed How long a failed instance stays a target for Prometheus, so that an alert can
 *     fire.
 */
@ConfigurationProperties("gossip.targets")
public record GossipTargetsProperties(@DefaultValue("15m") Duration keepFailed) {}
