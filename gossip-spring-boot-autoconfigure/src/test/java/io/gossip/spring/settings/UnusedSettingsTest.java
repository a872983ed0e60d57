package io.gossip.spring.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.Cluster;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.support.AbstractBeanFactory;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.AbstractApplicationContext;

class UnusedSettingsTest {

  @Test
  void metersComeWhenTheBeanIsAskedFor() {
    try (Cluster cluster = new Cluster()) {
      ConfigurableApplicationContext shop = cluster.plain("shop");
      MeterRegistry registry = shop.getBean(MeterRegistry.class);
      assertThat(registry.getMeters())
          .noneMatch(meter -> meter.getId().getName().startsWith("gossip.settings"));

      shop.getBean(ClusterSettings.class);

      assertThat(registry.find("gossip.settings.keys").gauges())
          .hasSize(3)
          .allMatch(each -> each.value() == 0);
      assertThat(registry.find("gossip.settings.writes").functionCounters())
          .hasSize(3)
          .allMatch(each -> each.count() == 0);
    }
  }

  @Test
  void applicationWithoutKeysGetsNoPropertySourcePostProcessorOrScope() {
    List<String> sources = new ArrayList<>();
    Applications.withoutKeys()
        .withInitializer(context ->
            context
                .getEnvironment()
                .getPropertySources()
                .forEach(each -> sources.add(each.getName())))
        .run(context -> {
          context
              .getEnvironment()
              .getPropertySources()
              .forEach(each -> sources.add(each.getName()));
          AbstractApplicationContext source =
              context.getSourceApplicationContext(AbstractApplicationContext.class);

          assertThat(sources).noneMatch(name -> name.startsWith("gossip"));
          assertThat(((AbstractBeanFactory) context.getBeanFactory()).getBeanPostProcessors())
              .noneMatch(UnusedSettingsTest::isOurs);
          assertThat(source.getBeanFactoryPostProcessors()).noneMatch(UnusedSettingsTest::isOurs);
          assertThat(context.getBeansOfType(BeanFactoryPostProcessor.class).values())
              .noneMatch(UnusedSettingsTest::isOurs);
          assertThat(context.getBeanFactory().getRegisteredScope("refresh"))
              .isInstanceOf(RefreshScope.class);
        });
  }

  private static boolean isOurs(Object processor) {
    return processor.getClass().getName().startsWith("io.gossip.");
  }
}
