package io.gossip.spring.settings;

import io.gossip.spring.settings.binding.ObjectBinder;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.context.event.AbstractApplicationEventMulticaster;
import org.springframework.context.event.SimpleApplicationEventMulticaster;

/** The classes and members that settings look up by name. */
public final class SettingsHints implements RuntimeHintsRegistrar {

  @Override
  public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
    hints
        .reflection()
        .registerTypeIfPresent(
            loader, ObjectBinder.VALIDATOR, MemberCategory.INVOKE_DECLARED_CONSTRUCTORS)
        .registerTypeIfPresent(loader, "jakarta.validation.Validator")
        .registerTypeIfPresent(loader, "dev.openfeature.sdk.Client")
        .registerTypeIfPresent(loader, "tools.jackson.core.JsonParser")
        .registerTypeIfPresent(
            loader, "org.springframework.cloud.context.environment.EnvironmentChangeEvent")
        .registerType(
            SimpleApplicationEventMulticaster.class, MemberCategory.INVOKE_DECLARED_METHODS)
        .registerType(
            AbstractApplicationEventMulticaster.class, MemberCategory.INVOKE_DECLARED_METHODS);
  }
}
