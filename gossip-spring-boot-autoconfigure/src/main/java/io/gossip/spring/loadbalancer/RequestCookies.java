package io.gossip.spring.loadbalancer;

import io.gossip.spring.loadbalancer.clients.Requests;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.http.HttpHeaders;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import org.springframework.util.StringUtils;

/**
 * Reads the cookies of a call. Spring Cloud understands a header only if it has a single cookie,
 * and does not look at that of Feign or {@code WebClient}.
 */
public final class RequestCookies {

  private RequestCookies() {}

  /** Returns the values by name, those that Spring Cloud has found first. */
  static Map<String, List<String>> of(@Nullable Request<?> request) {
    RequestData data = Requests.data(request);
    return data == null
        ? Map.of()
        : withHeader(data, data.getCookies() == null ? Map.of() : data.getCookies());
  }

  /**
   * Returns the cookies in the same form for every client. The header has priority, because Spring
   * Cloud may have split it in the wrong places.
   */
  public static MultiValueMap<String, String> uniform(RequestData data) {
    MultiValueMap<String, String> cookies = new LinkedMultiValueMap<>();
    if (data.getCookies() != null) {
      cookies.addAll(data.getCookies());
      cookies
          .values()
          .forEach(values -> values.replaceAll(value -> StringUtils.delete(value, "\"")));
    }
    cookies.putAll(withHeader(data, Map.of()));
    return cookies;
  }

  private static Map<String, List<String>> withHeader(
      RequestData data, Map<String, List<String>> known) {
    List<String> headers =
        data.getHeaders() == null ? List.of() : data.getHeaders().getOrEmpty(HttpHeaders.COOKIE);
    if (headers.isEmpty()) {
      return known;
    }
    MultiValueMap<String, String> cookies = new LinkedMultiValueMap<>();
    known.forEach(cookies::addAll);
    for (String pair : String.join(";", headers).split(";", -1)) {
      String[] parts = StringUtils.split(pair, "=");
      if (parts != null) {
        cookies.add(parts[0].strip(), parts[1].strip().replace("\"", ""));
      }
    }
    return cookies;
  }
}
