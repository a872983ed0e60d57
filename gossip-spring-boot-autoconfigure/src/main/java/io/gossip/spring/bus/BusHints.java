package io.gossip.spring.bus;

import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;
import org.springframework.context.ApplicationEvent;

/** Keeps the events of the bus readable in a native image. */
public final class BusHints implements RuntimeHintsRegistrar {

  @Override
  public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
    BindingReflectionHintsRegistrar binding = new BindingReflectionHintsRegistrar();
    BusCodec.BUILT_IN.forEach(type -> binding.registerReflectionHints(hints.reflection(), type));
    binding.registerReflectionHints(
        hints.reflection(), RemoteApplicationEvent.class, ApplicationEvent.class);
  }
}
