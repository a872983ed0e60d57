package io.gossip.spring.otherregistry.config;

import java.util.List;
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

  private static final String BINDER = "binder";

  /** Returns a binder that looks into these sources first, and then asks the given one. */
  static Binder withFirst(List<PropertySource<?>> sources, Binder binder) {
    if (sources.isEmpty()) {
      return binder;
    }
    BoundEnvironment both = new BoundEnvironment(binder, null);
    sources.forEach(each -> both.getPropertySources().addBefore(BINDER, each));
    return Binder.get(both);
  }

  /**
   * Creates the environment.
   *
   * @param handler decrypts values, if the application has set that up
   */
  BoundEnvironment(Binder binder, @Nullable BindHandler handler) {
    getPropertySources()
        .addLast(
            new PropertySource<>(BINDER, binder) {
              @Override
              public @Nullable Object getProperty(String name) {
                return ConfigurationPropertyName.isValid(name) ? read(name, binder, handler) : null;
              }
            });
  }

  /** A list comes from one source, however it is written, and is not mixed with a weaker one. */
  private static @Nullable Object read(String name, Binder binder, @Nullable BindHandler handler) {
    if (!name.endsWith("]") && binder.bind(name + "[0]", String.class).isBound()) {
      return binder.bind(name, Bindable.listOf(String.class), handler).orElse(null);
    }
    return binder.bind(name, Bindable.of(String.class), handler).orElse(null);
  }
}
