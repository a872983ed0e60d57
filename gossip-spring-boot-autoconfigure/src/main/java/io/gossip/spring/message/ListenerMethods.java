package io.gossip.spring.message;

import java.lang.reflect.Method;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.context.event.ApplicationListenerMethodAdapter;
import org.springframework.util.ReflectionUtils;

/**
 * The methods behind listeners with {@code @EventListener}. Spring's accessor for them is protected
 * before Spring Framework 7.0.7 (Spring Boot 4.0.6), so it cannot be called directly.
 */
final class ListenerMethods {

  private static final Method ACCESSOR =
      Objects.requireNonNull(
          ReflectionUtils.findMethod(ApplicationListenerMethodAdapter.class, "getTargetMethod"));

  static {
    ReflectionUtils.makeAccessible(ACCESSOR);
  }

  private ListenerMethods() {}

  /** Returns the annotated method of a listener. */
  static Method of(ApplicationListenerMethodAdapter listener) {
    return (Method) Objects.requireNonNull(ReflectionUtils.invokeMethod(ACCESSOR, listener));
  }

  /** Keeps that accessor in a native image. */
  static final class Hints implements RuntimeHintsRegistrar {

    @Override
    public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
      hints.reflection().registerMethod(ACCESSOR, ExecutableMode.INVOKE);
    }
  }
}
