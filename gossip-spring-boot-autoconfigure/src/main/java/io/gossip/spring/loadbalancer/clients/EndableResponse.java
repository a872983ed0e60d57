package io.gossip.spring.loadbalancer.clients;

import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.client.ClientHttpResponse;

/** An answer whose body is an {@link EndableStream}. */
final class EndableResponse extends WrappedResponse {

  private final Attempt attempt;
  private @Nullable EndableStream body;

  EndableResponse(ClientHttpResponse response, Attempt attempt) {
    super(response);
    this.attempt = attempt;
  }

  @Override
  public InputStream getBody() throws IOException {
    return body();
  }

  @Override
  public void close() {
    try {
      body().whileWaiting(response::close); // which reads the rest of the body
    } catch (IOException e) {
      response.close();
    }
  }

  private EndableStream body() throws IOException {
    if (body == null) {
      body = new EndableStream(response.getBody(), attempt);
    }
    return body;
  }
}
