package io.gossip.spring.otherregistry.config;

import io.gossip.membership.OneLine;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.bootstrap.DefaultBootstrapContext;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.config.ConfigDataEnvironmentUpdateListener;
import org.springframework.boot.context.config.ConfigDataLocation;
import org.springframework.boot.context.config.ConfigDataLocationResolver;
import org.springframework.boot.context.config.ConfigDataLocationResolverContext;
import org.springframework.boot.context.config.ConfigDataResource;
import org.springframework.boot.context.config.StandardConfigDataResource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;

/**
 * Reads the files of the active profiles ahead of time. Spring Boot imports the settings of a
 * Config Server before it reads them, but they usually name the cluster in which that server is
 * found.
 */
final class ProfileFiles implements ConfigDataEnvironmentUpdateListener {

  /** Marks the reading. The bootstrap context cannot, because Spring Boot 3 has another one. */
  private static final String MARK = "gossip-reads-profile-files";

  /** The last source of a profile, which is the one with the lowest precedence. */
  private @Nullable PropertySource<?> last;

  private ProfileFiles() {}

  /**
   * Returns the sources of the profiles, after those that take precedence over them. The list is
   * empty if no profile has any. The environment is not changed.
   */
  static List<PropertySource<?>> read(
      ConfigurableEnvironment environment, SpringApplication application, Log log) {
    ConfigurableEnvironment copy = new Copy();
    environment.getPropertySources().stream()
        .filter(each -> !ConfigurationPropertySources.isAttachedConfigurationPropertySource(each))
        .forEach(copy.getPropertySources()::addLast);
    copy.getPropertySources()
        .addFirst(
            new MapPropertySource(
                "skippedImports", Map.of("spring.config.on-not-found", "ignore", MARK, "true")));
    copy.setActiveProfiles(environment.getActiveProfiles());
    copy.setDefaultProfiles(environment.getDefaultProfiles());

    ProfileFiles files = new ProfileFiles();
    try {
      ConfigDataEnvironmentPostProcessor.applyTo(
          copy,
          application.getResourceLoader(),
          new DefaultBootstrapContext(),
          application.getAdditionalProfiles(),
          files);
    } catch (RuntimeException e) { // a file needs a skipped import, or Spring Boot reports it too
      log.info(
          "The search for the Config Server does not use gossip.* of the active profiles, because"
              + " their files cannot be read yet: "
              + OneLine.of(e.toString()));
      return List.of();
    }
    List<PropertySource<?>> all = copy.getPropertySources().stream().toList();
    return files.last == null ? List.of() : all.subList(0, all.indexOf(files.last) + 1);
  }

  @Override
  public void onPropertySourceAdded(
      PropertySource<?> source,
      @Nullable ConfigDataLocation location,
      @Nullable ConfigDataResource resource) {
    if ((resource instanceof StandardConfigDataResource file && file.getProfile() != null)
        || new Binder(ConfigurationPropertySources.from(List.of(source)))
            .bind("spring.config.activate.on-profile", String[].class)
            .isBound()) {
      last = source;
    }
  }

  /** Like Spring Boot's own environment, it leaves the choice of profiles to the import. */
  private static final class Copy extends AbstractEnvironment {

    @Override
    protected @Nullable String doGetActiveProfilesProperty() {
      return null;
    }

    @Override
    protected @Nullable String doGetDefaultProfilesProperty() {
      return null;
    }
  }

  /** Skips the imports from servers while the files are read ahead, and does nothing otherwise. */
  @Order(Ordered.HIGHEST_PRECEDENCE)
  static final class SkippedImports implements ConfigDataLocationResolver<ConfigDataResource> {

    /** A prefix has two letters or more, unlike a drive of Windows. */
    private static final Pattern REMOTE =
        Pattern.compile("(?!(file|classpath|configtree|env):)[\\w-]{2,}[:@].*");

    @Override
    public boolean isResolvable(
        ConfigDataLocationResolverContext context, ConfigDataLocation location) {
      return REMOTE.matcher(location.getValue()).matches()
          && context.getBinder().bind(MARK, Boolean.class).isBound();
    }

    @Override
    public List<ConfigDataResource> resolve(
        ConfigDataLocationResolverContext context, ConfigDataLocation location) {
      return List.of();
    }
  }
}
