package io.gossip.spring.properties;

import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.gossip.spring.support.isolation.Isolation;
import io.gossip.spring.support.isolation.TrainingRun;
import java.util.List;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.PropertySourcesPlaceholderConfigurer;
import org.springframework.core.env.PropertyResolver;
import org.springframework.core.env.PropertySourcesPropertyResolver;
import org.springframework.util.PlaceholderResolutionException;

/**
 * Fails the start if a property of the starter has a placeholder without a value. Spring Boot binds
 * it as text, so a member would announce the zone <code>${ZONE}</code>, or take such a password.
 */
public final class MissingPlaceholders {

  private static final ConfigurationPropertyName GOSSIP = ConfigurationPropertyName.of("gossip");

  private final ConfigurableApplicationContext context;

  private MissingPlaceholders(ConfigurableApplicationContext context) {
    this.context = context;
  }

  /** Lets an isolated test and a training run pass, because their nodes meet no other. */
  public static void refuse(ConfigurableApplicationContext context) {
    if (!TrainingRun.isOn() && !Isolation.isOn(context.getEnvironment())) {
      new MissingPlaceholders(context).checkAll();
    }
  }

  private void checkAll() {
    for (ConfigurationPropertySource source :
        ConfigurationPropertySources.get(context.getEnvironment())) {
      if (source instanceof IterableConfigurationPropertySource names) {
        for (ConfigurationPropertyName name : names) {
          ConfigurationProperty property =
              GOSSIP.isAncestorOf(name) ? source.getConfigurationProperty(name) : null;
          if (property != null
              && property.getValue() instanceof CharSequence text
              && text.toString().contains("${")) {
            check(name, text.toString());
          }
        }
      }
    }
  }

  private void check(ConfigurationPropertyName name, String text) {
    try {
      resolver().resolveRequiredPlaceholders(text);
    } catch (PlaceholderResolutionException e) {
      String missing = "${" + e.getPlaceholder() + "}"; // the rest of the text may be secret
      if (new KnownProperties(PropertyRecords.BY_PREFIX).contains(name) && isBound(name, missing)) {
        throw new InvalidGossipPropertyException(
            name.toString(), missing, "must not have a placeholder without a value");
      }
    }
  }

  /**
   * Spring Boot binds with the sources of the configurer, which may have more than the environment.
   */
  private PropertyResolver resolver() {
    PropertySourcesPlaceholderConfigurer configurer =
        context.getBeanProvider(PropertySourcesPlaceholderConfigurer.class).getIfUnique();
    return configurer == null
        ? context.getEnvironment()
        : new PropertySourcesPropertyResolver(configurer.getAppliedPropertySources());
  }

  /** Returns whether no other source replaces the value, or the list of which it is an element. */
  private boolean isBound(ConfigurationPropertyName name, String missing) {
    boolean isElement = name.isNumericIndex(name.getNumberOfElements() - 1);
    return Binder.get(context.getEnvironment())
        .bind(isElement ? name.getParent() : name, Bindable.listOf(String.class))
        .orElseGet(List::of)
        .stream()
        .anyMatch(value -> value.contains(missing));
  }
}
