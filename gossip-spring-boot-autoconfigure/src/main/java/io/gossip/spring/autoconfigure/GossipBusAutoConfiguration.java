package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.spring.bus.BusCodec;
import io.gossip.spring.bus.BusCounts;
import io.gossip.spring.bus.BusHints;
import io.gossip.spring.bus.BusId;
import io.gossip.spring.bus.BusReceiver;
import io.gossip.spring.bus.BusRules;
import io.gossip.spring.bus.BusSender;
import io.gossip.spring.bus.GossipBusBridge;
import io.gossip.spring.bus.GossipBusProperties;
import io.gossip.spring.bus.LocalBus;
import io.gossip.spring.bus.RefreshWaves;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.gossip.spring.diagnostics.PropertyRules;
import io.gossip.spring.settings.SettingCheck;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.bus.BusBridge;
import org.springframework.cloud.bus.BusConstants;
import org.springframework.cloud.bus.BusProperties;
import org.springframework.cloud.bus.RemoteApplicationEventListener;
import org.springframework.cloud.bus.ServiceMatcher;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Spring Cloud Bus without a broker. An application with Spring Cloud Stream, or with another
 * {@link BusBridge}, keeps its bus as it is.
 */
@AutoConfiguration(
    after = GossipAutoConfiguration.class,
    beforeName = "org.springframework.cloud.bus.BusAutoConfiguration")
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE) // after the bridges of other libraries
@ConditionalOnClass(BusBridge.class)
@ConditionalOnMissingClass("org.springframework.cloud.stream.function.StreamBridge")
@ConditionalOnBooleanProperty(name = "spring.cloud.bus.enabled", matchIfMissing = true)
@ConditionalOnBean(GossipNode.class)
@ConditionalOnMissingBean(BusBridge.class)
@EnableConfigurationProperties(GossipBusProperties.class)
@ImportRuntimeHints(BusHints.class)
public final class GossipBusAutoConfiguration {

  /** Fails before a class that needs Jackson is loaded. The bus cannot start without a bridge. */
  @Bean
  @ConditionalOnMissingClass("tools.jackson.databind.json.JsonMapper")
  static BeanFactoryPostProcessor gossipBusJacksonCheck() {
    return beans -> {
      throw new InvalidGossipPropertyException(
          "spring.cloud.bus.enabled",
          true,
          "must be false without Jackson 3 (add spring-boot-starter-jackson)");
    };
  }

  @Bean
  static BusId gossipBusId(ConfigurableEnvironment environment, ObjectProvider<GossipNode> node) {
    return new BusId(environment, () -> node.getObject().id());
  }

  @Bean
  BusCounts gossipBusCounts() {
    return new BusCounts();
  }

  @Bean
  BusRules gossipBusRules(
      GossipNode node, GossipBusProperties properties, ConfigurableApplicationContext context) {
    return rules(node, properties, context);
  }

  static BusRules rules(
      @Nullable GossipNode node,
      GossipBusProperties properties,
      ConfigurableApplicationContext context) {
    List<String> keys =
        Binder.get(context.getEnvironment())
            .bind("gossip.settings.keys", Bindable.listOf(String.class))
            .orElseGet(List::of);
    return new BusRules(node, SettingCheck.of(keys, context), properties.allowShutdown());
  }

  @Bean
  GossipBusBridge gossipBusBridge(
      GossipNode node,
      BusProperties bus,
      ConfigurableListableBeanFactory beans,
      BusRules rules,
      BusCounts counts) {
    return new GossipBusBridge(
        node.messages(), bus.getDestination(), new BusCodec(beans), rules, counts);
  }

  @Bean
  @ConditionalOnMissingBean(RemoteApplicationEventListener.class)
  BusSender gossipBusSender(ServiceMatcher matcher, BusBridge bridge, BusId id) {
    return new BusSender(matcher, bridge, id);
  }

  @Bean
  LocalBus gossipLocalBus(
      @Qualifier(BusConstants.BUS_CONSUMER) Consumer<RemoteApplicationEvent> consumer,
      ServiceMatcher matcher,
      BusId id) {
    return new LocalBus(consumer, matcher, id);
  }

  @Bean
  BusReceiver gossipBusReceiver(
      GossipNode node,
      GossipBusBridge bridge,
      LocalBus bus,
      BusRules rules,
      GossipBusProperties properties,
      BusCounts counts) {
    PropertyRules.notNegative("gossip.bus.wave-interval", properties.waveInterval());
    return new BusReceiver(
        node, bridge, bus, rules, new RefreshWaves(node::members, properties), counts);
  }

  /** For applications with Micrometer. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(MeterBinder.class)
  static class MetersConfiguration {

    @Bean
    MeterBinder gossipBusMeters(BusCounts counts) {
      return registry -> {
        for (BusCounts.Outcome outcome : BusCounts.Outcome.values()) {
          FunctionCounter.builder("gossip.bus.events", counts, all -> (double) all.of(outcome))
              .description("Events of Spring Cloud Bus")
              .tag("outcome", outcome.name().toLowerCase(Locale.ROOT))
              .register(registry);
        }
      };
    }
  }
}
