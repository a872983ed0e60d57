package io.gossip.spring.autoconfigure;

import dev.openfeature.sdk.Client;
import dev.openfeature.sdk.OpenFeatureAPI;
import io.gossip.spring.flag.GossipFlagProvider;
import io.gossip.spring.settings.SettingsChangedEvent;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;

/** Feature flags for OpenFeature. They need no node, so they work with gossip switched off. */
@AutoConfiguration
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE) // after the starters of other providers
@ConditionalOnClass(OpenFeatureAPI.class)
@Conditional(GossipFlagsAutoConfiguration.OnIsolatedApi.class)
@ConditionalOnMissingBean(GossipFlagProvider.class)
public final class GossipFlagsAutoConfiguration {

  @Bean
  @Fallback
  GossipFlagProvider gossipFlagProvider(Environment environment) {
    return new GossipFlagProvider(environment);
  }

  @Bean
  ApplicationListener<PayloadApplicationEvent<SettingsChangedEvent>> gossipFlagSettingsListener(
      GossipFlagProvider provider) {
    return event -> provider.reportChanges();
  }

  /** For applications that do not set up OpenFeature themselves. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnMissingBean({OpenFeatureAPI.class, Client.class})
  static class ClientConfiguration {

    /**
     * Not the global instance, which other providers and other contexts of the JVM share. Lazy,
     * because a provider serves one instance only, and an application may give it to the global
     * one.
     */
    @Bean
    @Lazy
    OpenFeatureAPI gossipOpenFeature(GossipFlagProvider provider) {
      OpenFeatureAPI api = OpenFeatureAPI.createIsolated();
      api.setProviderAndWait(provider);
      return api;
    }

    @Bean
    @Lazy
    Client gossipFlags(OpenFeatureAPI api) {
      return api.getClient();
    }
  }

  /** For applications whose environment can be refreshed. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(EnvironmentChangeEvent.class)
  static class RefreshConfiguration {

    @Bean
    ApplicationListener<EnvironmentChangeEvent> gossipFlagRefreshListener(
        GossipFlagProvider provider) {
      return event -> provider.reportChanges();
    }
  }

  /** Matches if the SDK is new enough. An application with an older one starts without flags. */
  static final class OnIsolatedApi extends SpringBootCondition {

    @Override
    public ConditionOutcome getMatchOutcome(
        ConditionContext context, AnnotatedTypeMetadata metadata) {
      return ClassUtils.hasMethod(OpenFeatureAPI.class, "createIsolated")
          ? ConditionOutcome.match("dev.openfeature:sdk has isolated instances")
          : ConditionOutcome.noMatch("dev.openfeature:sdk is too old: use 1.22.0 or later");
    }
  }
}
