package io.gossip.spring.loadbalancer.clients;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.DirectFieldAccessor;

/**
 * Tells whether a builder of {@code RestClient} or {@code WebClient} has a base URL. It reads their
 * fields: they have no getter, and a trial request would run the application's {@code
 * defaultRequest} during the start.
 */
public final class BaseUrls {

  private static final List<String> FIELDS = List.of("baseUrl", "uriBuilderFactory");

  private BaseUrls() {}

  static boolean canBeRead(Object builder) {
    return FIELDS.stream().allMatch(new DirectFieldAccessor(builder)::isReadableProperty);
  }

  static boolean isSet(Object builder) {
    DirectFieldAccessor fields = new DirectFieldAccessor(builder);
    return FIELDS.stream().anyMatch(name -> fields.getPropertyValue(name) != null);
  }

  /** Keeps the fields of both builders in a native image. */
  public static final class Hints implements RuntimeHintsRegistrar {

    /** Creates the hints. */
    public Hints() {}

    @Override
    public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
      for (String type :
          List.of(
              "org.springframework.web.client.DefaultRestClientBuilder",
              "org.springframework.web.reactive.function.client.DefaultWebClientBuilder")) {
        hints
            .reflection()
            .registerTypeIfPresent(loader, type, MemberCategory.ACCESS_DECLARED_FIELDS);
      }
    }
  }
}
