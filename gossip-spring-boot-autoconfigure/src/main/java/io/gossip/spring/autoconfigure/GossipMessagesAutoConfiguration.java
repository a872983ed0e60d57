package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.spring.GossipNodeCustomizer;
import io.gossip.spring.message.ChildContextStart;
import io.gossip.spring.message.ClusterMessages;
import io.gossip.spring.message.GossipMessagesProperties;
import io.gossip.spring.message.LocalMessages;
import io.gossip.spring.message.MessageDelivery;
import io.gossip.spring.message.MessageMeters;
import io.gossip.spring.message.MessageReport;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;

/**
 * The bean {@link ClusterMessages}, and the delivery of messages to listeners. Both exist without a
 * node as well, so that an application that publishes starts with {@code gossip.enabled=false}.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnClass(GossipNode.class)
public final class GossipMessagesAutoConfiguration {

  @Bean
  @Order(Ordered.HIGHEST_PRECEDENCE)
  @IfSet("gossip.messages.buffer-size")
  GossipNodeCustomizer gossipMessageBuffer(Environment environment) {
    return GossipMessagesProperties.customizer(environment);
  }

  @Bean
  @ConditionalOnBean(value = GossipNode.class, search = SearchStrategy.CURRENT)
  MessageReport gossipMessageReport(GossipNode node, MessageDelivery delivery) {
    return new MessageReport(node.messages(), delivery);
  }

  @Bean
  @Conditional(OnNotServedByParent.class)
  MessageDelivery gossipMessageDelivery(
      ObjectProvider<GossipNode> nodes, ApplicationContext context) {
    GossipNode node = nodes.getIfAvailable();
    return new MessageDelivery(node == null ? new LocalMessages() : node.messages(), context);
  }

  @Bean
  @ConditionalOnBean(value = MessageDelivery.class, search = SearchStrategy.CURRENT)
  @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
  @Lazy
  ClusterMessages gossipClusterMessages(MessageDelivery delivery) {
    delivery.firstUse().note();
    return delivery::publish;
  }

  @Bean
  @ConditionalOnMissingBean(value = MessageDelivery.class, search = SearchStrategy.CURRENT)
  static ChildContextStart gossipChildContextStart(ApplicationContext context) {
    return new ChildContextStart(context);
  }

  /** For applications with Micrometer. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(MeterBinder.class)
  @ConditionalOnBean(value = GossipNode.class, search = SearchStrategy.CURRENT)
  static class MetersConfiguration {

    @Bean
    MessageMeters gossipMessageMeters(MessageReport report, ApplicationContext context) {
      return new MessageMeters(report, context);
    }
  }
}
