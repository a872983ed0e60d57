package io.gossip.spring.loadbalancer.clients;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.client.ClientHttpResponse;

/** An answer whose body is a {@link WatchedStream}. */
final class WatchedResponse extends WrappedResponse {

  private final HttpMethod method;
  private final Attempt attempt;

  /** It counts the bytes, so it is kept for an application that asks for the body again. */
  private @Nullable InputStream checked;

  private WatchedResponse(ClientHttpResponse response, HttpMethod method, Attempt attempt) {
    super(response);
    this.method = method;
    this.attempt = attempt;
  }

  /**
   * Returns the answer itself unless it is of Spring's hidden classes, to which no application can
   * cast.
   */
  static ClientHttpResponse of(
      ClientHttpResponse response, HttpMethod method, @Nullable Attempt attempt) {
    return attempt != null
            && attempt.watchesBody()
            && (response instanceof EndableResponse
                || response
                    .getClass()
                    .getPackageName()
                    .equals(ClientHttpResponse.class.getPackageName()))
        ? new WatchedResponse(response, method, attempt)
        : response;
  }

  @Override
  public InputStream getBody() throws IOException {
    try {
      return new WatchedStream(checked(response.getBody()), attempt);
    } catch (IOException | RuntimeException e) { // some clients wait here for the first bytes
      attempt.bodyFailures().accept(e);
      throw e;
    }
  }

  @Override
  public void close() {
    try {
      if (checked instanceof ShortBodyCheck body) {
        body.readRest(); // Spring's response would read it too
      }
      response.close();
    } catch (RuntimeException e) { // Reactor Netty's, while the rest is read
      attempt.bodyFailures().accept(e);
      throw e;
    } finally {
      attempt.call().endBody();
    }
  }

  private InputStream checked(InputStream body) throws IOException {
    if (checked == null && ShortBodyCheck.isNeeded(body)) {
      checked =
          ShortBodyCheck.of(body, method.name(), getStatusCode().value(), contentLength(), attempt);
    }
    if (body instanceof ByteArrayInputStream buffered && isShort(buffered)) {
      attempt.bodyFailures().accept(new EOFException());
    }
    return checked == null ? body : checked;
  }

  private boolean isShort(ByteArrayInputStream buffered) throws IOException {
    return buffered.available() < contentLength()
        && !getHeaders().containsHeader(HttpHeaders.CONTENT_ENCODING)
        && ShortBodyCheck.hasBody(method.name(), getStatusCode().value());
  }

  private long contentLength() {
    try {
      return getHeaders().getContentLength();
    } catch (NumberFormatException e) {
      return -1;
    }
  }
}
