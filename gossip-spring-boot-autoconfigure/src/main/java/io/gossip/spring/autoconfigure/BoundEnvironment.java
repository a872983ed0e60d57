package io.gossip.spring.autoconfigure;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.PropertySource;

/**
 * The properties of a binder as an environment. While Spring Boot imports its configuration, only a
 * binder has the files that were read so far. Single values and lists can be read, but no maps.
 */
final class BoundEnvironment extends AbstractEnvironment {

  /**
   * Creates the environment.
   *
   * @param handler decrypts values, if the application has set that up
   */
  BoundEnvironment(Binder binder, @Nullable BindHandler handler) {
    getPropertySources()
        .addLast(
            new PropertySource<>("binder", binder) {
              @Override
              public @Nullable Object getProperty(String name) {
                return ConfigurationPropertyName.isValid(name)
                    ? binder.bind(name, Bindable.of(String.class), handler).orElse(null)
                    : null;
              }
            });
  }
}
