package io.gossip.spring.settings;

import io.gossip.spring.actuate.ShownValues;
import io.gossip.spring.autoconfigure.GossipAutoConfiguration;
import io.gossip.spring.autoconfigure.GossipFlagsAutoConfiguration;
import io.gossip.spring.autoconfigure.GossipSettingsAutoConfiguration;
import io.gossip.spring.settings.inspection.ConditionReads;
import java.util.Map;
import org.springframework.boot.actuate.endpoint.Sanitizer;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.autoconfigure.ConfigurationPropertiesRebinderAutoConfiguration;
import org.springframework.cloud.autoconfigure.RefreshAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;

/** Applications with settings, for the tests of this package. */
final class Applications {
  private Applications() {}

  static ApplicationContextRunner local(Class<?>... beans) {
    return withoutKeys(beans)
        .withPropertyValues("gossip.settings.keys=shop.*,pool.*,feature.*,logging.level.*");
  }

  static ApplicationContextRunner withoutKeys(Class<?>... beans) {
    return new ApplicationContextRunner()
        .withInitializer(context -> ConfigurationPropertySources.attach(context.getEnvironment()))
        .withInitializer(new ConditionReads())
        .withConfiguration(
            AutoConfigurations.of(
                GossipSettingsAutoConfiguration.class,
                GossipFlagsAutoConfiguration.class,
                RefreshAutoConfiguration.class,
                ConfigurationPropertiesRebinderAutoConfiguration.class))
        .withUserConfiguration(beans);
  }

  static ApplicationContextRunner member(String id, Class<?>... beans) {
    return local(beans)
        .withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class))
        .withPropertyValues(
            "spring.application.name=" + id,
            "gossip.node-id=" + id,
            "spring.cloud.refresh.on-restart.enabled=false",
            "gossip.bind.host=127.0.0.1",
            "gossip.bind.port=0",
            "gossip.shutdown.drain-delay=0s",
            "gossip.settings.file=none",
            "gossip.settings.startup-timeout=0s");
  }

  /** Adds properties below the settings, as application.yml does. */
  static ApplicationContextInitializer<ConfigurableApplicationContext> configured(
      Map<String, Object> values) {
    return context ->
        context
            .getEnvironment()
            .getPropertySources()
            .addLast(new MapPropertySource("file", values));
  }

  static ClusterSettings settings(ApplicationContext context) {
    return context.getBean(ClusterSettings.class);
  }

  /** Returns an endpoint that shows all values. */
  static GossipSettingsEndpoint endpoint(ApplicationContext context) {
    return new GossipSettingsEndpoint(
        context.getBean(SettingsService.class), user -> new ShownValues(true, new Sanitizer()));
  }

  /** Sets a key, and returns its outcome after the wave. */
  static SettingOutcome set(ApplicationContext context, String key, String value) {
    settings(context).set(key, value);
    context.getBean(SettingsService.class).refreshNow();
    return settings(context).outcome(key);
  }
}
