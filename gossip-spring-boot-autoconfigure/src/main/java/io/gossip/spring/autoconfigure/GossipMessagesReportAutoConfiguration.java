package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Import;

/**
 * Keeps the meters and health details of messages for caches and the bus, if the application
 * excludes {@link GossipMessagesAutoConfiguration}.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnClass(GossipNode.class)
@Import(GossipMessagesReportConfiguration.class)
public final class GossipMessagesReportAutoConfiguration {}
