package io.gossip.spring.clients;

import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.client.ClientHttpResponse;

/** An answer whose body is a {@link WatchedStream}. */
final class WatchedResponse implements ClientHttpResponse {

  private final ClientHttpResponse response;
  private final Attempt attempt;

  private WatchedResponse(ClientHttpResponse response, Attempt attempt) {
    this.response = response;
    this.attempt = attempt;
  }

  /**
   * Returns the answer itself unless it is of Spring's hidden classes, to which no application can
   * cast.
   */
  static ClientHttpResponse of(ClientHttpResponse response, @Nullable Attempt attempt) {
    return attempt != null
            && attempt.watchesBody()
            && response
                .getClass()
                .getPackageName()
                .equals(ClientHttpResponse.class.getPackageName())
        ? new WatchedResponse(response, attempt)
        : response;
  }

  @Override
  public InputStream getBody() throws IOException {
    try {
      return new WatchedStream(response.getBody(), response, attempt);
    } catch (IOException | RuntimeException e) { // some clients wait here for the first bytes
      attempt.bodyFailures().accept(e);
      throw e;
    }
  }

  @Override
  public HttpStatusCode getStatusCode() throws IOException {
    return response.getStatusCode();
  }

  @Override
  public String getStatusText() throws IOException {
    return response.getStatusText();
  }

  @Override
  public HttpHeaders getHeaders() {
    return response.getHeaders();
  }

  @Override
  public void close() {
    attempt.call().endBody();
    response.close();
  }
}
