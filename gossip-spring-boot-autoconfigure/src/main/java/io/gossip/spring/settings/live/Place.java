package io.gossip.spring.settings.live;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** A place in a bean that holds the value of a configuration property. */
interface Place {
  ConfigurationPropertyName name();

  Bindable<?> type();

  /** Returns whether {@link #get} knows the present value. */
  default boolean isReadable() {
    return true;
  }

  /** Returns whether {@link #set} may work. */
  default boolean isWritable() {
    return true;
  }

  /** Returns the value that the properties have for this place. */
  default @Nullable Object bind(Binder binder) {
    return binder.bind(name(), type()).orElse(null);
  }

  @Nullable Object get();

  /**
   * Replaces the value in one step.
   *
   * @throws UnsupportedOperationException if there is no way to do that
   */
  void set(@Nullable Object value);

  /** Returns what {@link #restore} needs to bring the present value back. */
  default @Nullable Object save() {
    return get();
  }

  default void restore(@Nullable Object saved) {
    set(saved);
  }
}
