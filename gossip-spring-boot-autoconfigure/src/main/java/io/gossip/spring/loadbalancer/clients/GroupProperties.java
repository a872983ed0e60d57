package io.gossip.spring.loadbalancer.clients;

import java.lang.reflect.Method;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.boot.http.client.autoconfigure.HttpClientProperties;
import org.springframework.boot.http.client.autoconfigure.service.HttpServiceClientProperties;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * The properties of a group of HTTP interfaces, as Spring Boot has bound them. Its bean is a map in
 * 4.0.0 and 4.0.1, and has a {@code get} of its own later, so no direct call links with both.
 */
public final class GroupProperties {

  private GroupProperties() {}

  static @Nullable HttpClientProperties of(HttpServiceClientProperties all, String group) {
    if (all instanceof Map<?, ?> map) {
      return (HttpClientProperties) map.get(group);
    }
    Method get = ClassUtils.getMethod(HttpServiceClientProperties.class, "get", String.class);
    return (HttpClientProperties) ReflectionUtils.invokeMethod(get, all, group);
  }

  /** Keeps that method in a native image. */
  public static final class Hints implements RuntimeHintsRegistrar {

    /** Creates the hints. */
    public Hints() {}

    @Override
    public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
      hints
          .reflection()
          .registerType(HttpServiceClientProperties.class, MemberCategory.INVOKE_PUBLIC_METHODS);
    }
  }
}
