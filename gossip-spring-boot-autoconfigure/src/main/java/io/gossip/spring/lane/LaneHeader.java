package io.gossip.spring.lane;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * How this application reads the lane of the requests that it gets.
 *
 * @param isTrusted whether the header counts
 */
public record LaneHeader(boolean isTrusted) {

  /** A bean that each kind of gateway has while it is enabled. */
  private static final List<String> OF_GATEWAYS =
      List.of(
          "org.springframework.cloud.gateway.config.GatewayProperties",
          "org.springframework.cloud.gateway.server.mvc.config.GatewayMvcProperties");

  /**
   * Returns that of an application. Anybody can send a header to a gateway.
   *
   * @param isTrusted {@code null} to trust the header unless the application is a gateway
   */
  public static LaneHeader of(@Nullable Boolean isTrusted, ApplicationContext context) {
    ClassLoader loader = context.getClassLoader();
    return new LaneHeader(
        isTrusted != null
            ? isTrusted
            : OF_GATEWAYS.stream()
                .filter(type -> ClassUtils.isPresent(type, loader))
                .map(type -> ClassUtils.resolveClassName(type, loader))
                .allMatch(type -> context.getBeanNamesForType(type, true, false).length == 0));
  }

  /** Returns the lane of a request with this header; {@code null} if it has to be removed. */
  public @Nullable String read(@Nullable String value) {
    return isTrusted ? Lane.named(value) : null;
  }
}
