package io.gossip.spring.actuate;

import io.gossip.membership.OneLine;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.util.MimeType;

/** Responses of endpoints that are plain text. Spring Boot would label them as JSON. */
public final class PlainText {

  private static final MimeType PLAIN = new MimeType("text", "plain", StandardCharsets.UTF_8);

  private PlainText() {}

  /** Answers a request that makes no sense with 400 and the reason. */
  public static WebEndpointResponse<String> refuse(@Nullable String why) {
    return new WebEndpointResponse<>(
        OneLine.of(why), WebEndpointResponse.STATUS_BAD_REQUEST, PLAIN);
  }

  /** Answers a request that cannot be served now with 503 and the reason. */
  public static WebEndpointResponse<String> unavailable(String why) {
    return new WebEndpointResponse<>(why, WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE, PLAIN);
  }

  /** Answers with any status and this text. */
  static WebEndpointResponse<String> of(int status, String text) {
    return new WebEndpointResponse<>(OneLine.of(text), status, PLAIN);
  }

  /** Answers with 200 and this text. */
  static WebEndpointResponse<String> answer(String text) {
    return new WebEndpointResponse<>(text, WebEndpointResponse.STATUS_OK, PLAIN);
  }
}
