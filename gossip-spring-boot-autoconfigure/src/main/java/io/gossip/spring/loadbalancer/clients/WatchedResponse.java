package io.gossip.spring.loadbalancer.clients;

import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.client.ClientHttpResponse;

/** An answer whose body is a {@link WatchedStream}. */
final class WatchedResponse extends WrappedResponse {

  private final Attempt attempt;

  private WatchedResponse(ClientHttpResponse response, Attempt attempt) {
    super(response);
    this.attempt = attempt;
  }

  /**
   * Returns the answer itself unless it is of Spring's hidden classes, to which no application can
   * cast.
   */
  static ClientHttpResponse of(ClientHttpResponse response, @Nullable Attempt attempt) {
    return attempt != null
            && attempt.watchesBody()
            && (response instanceof EndableResponse
                || response
                    .getClass()
                    .getPackageName()
                    .equals(ClientHttpResponse.class.getPackageName()))
        ? new WatchedResponse(response, attempt)
        : response;
  }

  @Override
  public InputStream getBody() throws IOException {
    try {
      return WatchedStream.of(response.getBody(), attempt);
    } catch (IOException | RuntimeException e) { // some clients wait here for the first bytes
      attempt.bodyFailures().accept(e);
      throw e;
    }
  }

  @Override
  public void close() {
    try {
      response.close();
    } catch (RuntimeException e) { // Reactor Netty's, while the rest is read
      attempt.bodyFailures().accept(e);
      throw e;
    } finally {
      attempt.call().endBody();
      attempt.call().endReading(); // of a run of small reads
    }
  }
}
