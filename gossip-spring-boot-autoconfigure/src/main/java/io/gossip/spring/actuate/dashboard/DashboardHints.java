package io.gossip.spring.actuate.dashboard;

import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.core.io.ClassPathResource;

/** Adds the files of the page to a native image, which does not find them otherwise. */
final class DashboardHints implements RuntimeHintsRegistrar {

  @Override
  public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
    register(hints, Assets.PAGE);
    Assets.NAMES.forEach(name -> register(hints, name));
  }

  private static void register(RuntimeHints hints, String name) {
    hints.resources().registerResource(new ClassPathResource(name, Assets.class));
  }
}
