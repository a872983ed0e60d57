package io.gossip.spring.support.guest;

import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;

/**
 * Leaves out Actuator's meters of the JVM on a runtime without the module {@code java.management},
 * where they would stop the start. An application may have Actuator only because the starter brings
 * it.
 */
final class JvmMetersFilter implements AutoConfigurationImportFilter {

  private static final String METRICS =
      "org.springframework.boot.micrometer.metrics.autoconfigure.";

  private static final Set<String> NEED_MODULE =
      Set.of(
          METRICS + "jvm.JvmMetricsAutoConfiguration",
          METRICS + "system.SystemMetricsAutoConfiguration");

  @Override
  public boolean[] match(@Nullable String[] configurations, AutoConfigurationMetadata metadata) {
    boolean hasModule = ModuleLayer.boot().findModule("java.management").isPresent();
    boolean[] matches = new boolean[configurations.length];
    for (int i = 0; i < matches.length; i++) {
      String name = configurations[i];
      matches[i] = hasModule || name == null || !NEED_MODULE.contains(name);
    }
    return matches;
  }
}
