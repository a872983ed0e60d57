package io.gossip.spring.settings;

import static org.awaitility.Awaitility.await;

import io.gossip.spring.Cluster;
import io.gossip.spring.actuate.ShownValues;
import io.gossip.spring.autoconfigure.GossipAutoConfiguration;
import io.gossip.spring.autoconfigure.GossipFlagsAutoConfiguration;
import io.gossip.spring.autoconfigure.GossipSettingsAutoConfiguration;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.springframework.boot.actuate.endpoint.Sanitizer;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.autoconfigure.ConfigurationPropertiesRebinderAutoConfiguration;
import org.springframework.cloud.autoconfigure.RefreshAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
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

  /** Returns the current object of the handle for {@code shop}. */
  static <T> T shop(ApplicationContext context, Class<T> type) {
    return settings(context).bind("shop", type).get();
  }

  /** Adds a bean that binds a handle for {@code shop}. */
  static UnaryOperator<ApplicationContextRunner> binding(Class<?> type) {
    return subscribing(type, any -> {});
  }

  /** Adds a bean that subscribes to a handle for {@code shop}. */
  static <T> UnaryOperator<ApplicationContextRunner> subscribing(
      Class<T> type, Consumer<T> callback) {
    return runner ->
        runner.withInitializer(context ->
            ((GenericApplicationContext) context)
                .registerBean(
                    type.getName(),
                    Object.class,
                    () -> settings(context).bind("shop", type).subscribe(callback)));
  }

  /** Adds a member that starts with the settings of another. */
  static UnaryOperator<ApplicationContextRunner> joining(ConfigurableApplicationContext seed) {
    return runner ->
        runner.withPropertyValues(
            "gossip.seeds=127.0.0.1:" + Cluster.port(seed), "gossip.settings.startup-timeout=30s");
  }

  static void awaitRecord(ConfigurableApplicationContext member, String key) {
    await()
        .atMost(Cluster.PATIENCE)
        .until(() ->
            Cluster.node(member).settings().entries().stream()
                .anyMatch(entry -> entry.key().equals(LastGoodValues.recordOf(key))));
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
