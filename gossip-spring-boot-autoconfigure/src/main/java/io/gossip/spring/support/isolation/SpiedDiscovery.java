package io.gossip.spring.support.isolation;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.util.ReflectionUtils;

/**
 * Leaves load balancing to Spring Cloud in a test that spies on the discovery client. The starter's
 * own list of instances does not ask that client, and so would not see the test's stubs.
 */
final class SpiedDiscovery implements ContextCustomizerFactory {

  /** By name, because an application need not have Spring Cloud. */
  private static final Set<String> CLIENTS =
      Set.of(
          "org.springframework.cloud.client.discovery.DiscoveryClient",
          "org.springframework.cloud.client.discovery.ReactiveDiscoveryClient");

  private static final String SPY =
      "org.springframework.test.context.bean.override.mockito.MockitoSpyBean";

  private record SpringCloudsList() implements ContextCustomizer {

    @Override
    public void customizeContext(
        ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
      context
          .getEnvironment()
          .getPropertySources()
          .addLast(
              new MapPropertySource(
                  "gossip: spied discovery client",
                  Map.of("gossip.loadbalancer.enabled", "false")));
    }
  }

  @Override
  public @Nullable ContextCustomizer createContextCustomizer(
      Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
    for (Class<?> type = testClass; type != null; type = type.getEnclosingClass()) {
      List<Field> spies = new ArrayList<>();
      ReflectionUtils.doWithFields(type, spies::add, SpiedDiscovery::isSpiedClient);
      if (!spies.isEmpty()) {
        return new SpringCloudsList();
      }
    }
    return null;
  }

  private static boolean isSpiedClient(Field field) {
    return CLIENTS.contains(field.getType().getName())
        && MergedAnnotations.from(field).isPresent(SPY);
  }
}
