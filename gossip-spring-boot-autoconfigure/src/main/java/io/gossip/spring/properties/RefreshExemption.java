package io.gossip.spring.properties;

import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.Environment;

/**
 * Keeps Spring Cloud from binding the properties of this starter again at each refresh. They are
 * immutable, and Spring Cloud would log a warning about that every time. Other classes read those
 * properties again that may change at a refresh.
 */
final class RefreshExemption
    implements ApplicationContextInitializer<ConfigurableApplicationContext> {

  private static final String PROPERTY = "spring.cloud.refresh.never-refreshable";

  /** What Spring Cloud exempts if the user does not set the property. */
  private static final String DEFAULT_EXEMPTION = "com.zaxxer.hikari.HikariDataSource";

  @Override
  public void initialize(ConfigurableApplicationContext context) {
    context.getEnvironment().getPropertySources().addFirst(new Added(context.getEnvironment()));
  }

  /**
   * Adds to the application's value at each reading, because a later source may bring it. It lists
   * its name: otherwise Spring would try to bind every nested property of every bean.
   */
  private static final class Added extends EnumerablePropertySource<Object> {

    @SuppressWarnings("ThreadLocalUsage") // each environment has its own
    private final ThreadLocal<Boolean> isReading = ThreadLocal.withInitial(() -> false);

    private final Environment environment;

    Added(Environment environment) {
      super("gossipRefreshExemption");
      this.environment = environment;
    }

    @Override
    public String[] getPropertyNames() {
      return new String[] {PROPERTY};
    }

    @Override
    public @Nullable String getProperty(String name) {
      if (!name.equals(PROPERTY) || isReading.get()) {
        return null;
      }
      isReading.set(true);
      try {
        return PropertyRecords.BY_PREFIX.values().stream()
            .map(Class::getName)
            .sorted()
            .collect(
                Collectors.joining(
                    ",", environment.getProperty(PROPERTY, DEFAULT_EXEMPTION) + ",", ""));
      } finally {
        isReading.remove();
      }
    }
  }
}
