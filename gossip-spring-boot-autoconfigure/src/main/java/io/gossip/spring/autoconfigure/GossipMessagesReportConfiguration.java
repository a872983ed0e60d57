package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.spring.actuate.GossipMeterBinder;
import io.gossip.spring.message.MessageDelivery;
import io.gossip.spring.message.MessageMeters;
import io.gossip.spring.message.MessageReport;
import io.gossip.spring.support.beans.FirstUse;
import io.gossip.spring.support.beans.SendsMessages;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Meters and health details of messages. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnBean(GossipNode.class)
class GossipMessagesReportConfiguration {

  @Bean
  @ConditionalOnMissingBean
  MessageReport gossipMessageReport(GossipNode node, ObjectProvider<MessageDelivery> delivery) {
    return new MessageReport(node.messages(), delivery.getIfAvailable());
  }

  /** For applications with Micrometer. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(MeterBinder.class)
  static class MetersConfiguration {

    @Bean
    MeterBinder gossipMessageMeters(
        MessageReport report,
        ObjectProvider<MessageDelivery> delivery,
        ObjectProvider<GossipMeterBinder> otherMeters,
        ApplicationContext context) {
      if (otherMeters.stream().findAny().isEmpty()) {
        return registry -> {}; // the application has excluded the meters of the starter
      }
      MessageMeters meters = new MessageMeters(report::counts);
      if (BeanFactoryUtils.beanNamesForTypeIncludingAncestors(
                  context, SendsMessages.class, false, false)
              .length
          > 0) {
        return meters;
      }
      MessageDelivery messages = delivery.getIfAvailable();
      FirstUse use = messages == null ? new FirstUse() : messages.firstUse();
      return registry -> use.then(() -> meters.bindTo(registry));
    }
  }
}
