package io.gossip.spring.fleet.eureka;

import io.gossip.spring.service.OutsideRegistration;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * A request of Eureka's protocol.
 *
 * @param path the four decoded parts after {@code /eureka}; missing ones are empty
 * @param client its address, for people
 */
record EurekaRequest(
    HttpRequest head,
    List<String> path,
    Map<String, List<String>> query,
    ByteBuffer body,
    String client) {
  /** Clients add slashes to URLs that end with one. */
  private static final Pattern PATH =
      Pattern.compile(
          "/+eureka(?:/+v2)?/+(apps|s?vips|instances)(?:/+([^/]+)(?:/+([^/]+)(?:/+(status|metadata))?)?)?/*");

  private static final int MAX_PARAMETERS = 4096;

  /**
   * Returns {@code null} if the protocol has no such path.
   *
   * @throws IllegalArgumentException if the URL cannot be decoded
   */
  static @Nullable EurekaRequest of(HttpRequest head, byte[] body, String client) {
    QueryStringDecoder url =
        new QueryStringDecoder(head.uri(), StandardCharsets.UTF_8, true, MAX_PARAMETERS, true);
    Matcher parts = PATH.matcher(url.rawPath());
    if (!parts.matches()) {
      return null;
    }
    try {
      List<String> path =
          IntStream.rangeClosed(1, 4)
              .mapToObj(i ->
                  StringUtils.uriDecode(
                      Objects.requireNonNullElse(parts.group(i), ""), StandardCharsets.UTF_8))
              .toList();
      return new EurekaRequest(head, path, url.parameters(), ByteBuffer.wrap(body), client);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("Write a % in the URL as %25", e);
    }
  }

  static boolean onlyReads(HttpRequest head) {
    return head.method().equals(HttpMethod.GET) || head.method().equals(HttpMethod.HEAD);
  }

  String resource() {
    return path.get(0);
  }

  /** Returns the application, or what else follows the resource. */
  String name() {
    return path.get(1);
  }

  String id() {
    return path.get(2);
  }

  /** Returns {@code status}, {@code metadata}, or nothing. */
  String part() {
    return path.get(3);
  }

  String leaseKey() {
    return OutsideRegistration.key(name(), id());
  }

  String parameter(String name) {
    return query.getOrDefault(name, List.of("")).get(0);
  }
}
