package io.gossip.spring.support.isolation;

import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * The decision of {@code IsolatedTests}, for code that runs while the configuration is read and so
 * before a test's context is isolated. Needs no class of Spring's test framework.
 */
public final class StartOfTest {

  /** Spring Boot gives this property source to each test before it reads any file. */
  private static final String OF_EACH_TEST = "Inlined Test Properties";

  private StartOfTest() {}

  /**
   * Returns whether the application belongs to a test that will be isolated.
   *
   * @param files the properties including the files that the environment does not have yet
   */
  public static boolean isIsolated(ConfigurableEnvironment environment, Binder files) {
    return !usesSources(environment, files)
        && !new TestSettings(environment).namesSeeds()
        && !hasSeedsFromFileOfTest(files);
  }

  /** Returns whether sources of seeds count. They do not in a test, even if that names seeds. */
  public static boolean usesSources(ConfigurableEnvironment environment, Binder files) {
    return !environment.getPropertySources().contains(OF_EACH_TEST)
        || !files.bind(TestSettings.SWITCH, Boolean.class).orElse(true);
  }

  private static boolean hasSeedsFromFileOfTest(Binder files) {
    List<ConfigurationProperty> seeds = new ArrayList<>();
    files.bind(
        TestSettings.SEEDS,
        Bindable.listOf(String.class),
        new BindHandler() {
          @Override
          public Object onSuccess(
              ConfigurationPropertyName name,
              Bindable<?> target,
              BindContext context,
              Object result) {
            ConfigurationProperty property = context.getConfigurationProperty();
            if (property != null) {
              seeds.add(property);
            }
            return result;
          }
        });
    return seeds.stream().anyMatch(each -> TestSettings.isOfTest(null, each.getOrigin()));
  }
}
