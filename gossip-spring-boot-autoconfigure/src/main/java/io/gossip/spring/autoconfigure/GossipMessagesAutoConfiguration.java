package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.spring.GossipNodeCustomizer;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.gossip.spring.message.ChildContextStart;
import io.gossip.spring.message.ClusterMessages;
import io.gossip.spring.message.GossipMessagesProperties;
import io.gossip.spring.message.LocalMessages;
import io.gossip.spring.message.MessageDelivery;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.util.unit.DataSize;

/**
 * The bean {@link ClusterMessages}, and the delivery of messages to listeners. Both exist without a
 * node as well, so that an application that publishes starts with {@code gossip.enabled=false}.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnClass(GossipNode.class)
@Import(GossipMessagesReportConfiguration.class)
public final class GossipMessagesAutoConfiguration {

  @Bean
  @Order(Ordered.HIGHEST_PRECEDENCE)
  @ConditionalOnBooleanProperty(name = "gossip.enabled", matchIfMissing = true)
  GossipNodeCustomizer gossipMessageBuffer(Environment environment) {
    if (!Binder.get(environment).bind("gossip.messages.buffer-size", String.class).isBound()) {
      return builder -> {};
    }
    DataSize size =
        Binder.get(environment)
            .bindOrCreate("gossip.messages", GossipMessagesProperties.class)
            .bufferSize();
    if (size.toMegabytes() < 2) {
      throw new InvalidGossipPropertyException(
          "gossip.messages.buffer-size", size, "must be at least 2MB");
    }
    return builder -> builder.messageBufferBytes(size.toBytes());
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
}
