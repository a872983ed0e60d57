package io.gossip.spring.loadbalancer.clients;

import feign.Response;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import org.jspecify.annotations.Nullable;

/** The body of an answer to Feign, as a {@link WatchedStream}. */
final class WatchedFeignBody implements Response.Body {

  private final Response.Body body;
  private final Attempt attempt;

  private WatchedFeignBody(Response.Body body, Attempt attempt) {
    this.body = body;
    this.attempt = attempt;
  }

  /** Returns the answer itself unless its body is still to be read from the instance. */
  static Object addTo(Object answer, @Nullable Attempt attempt) {
    return attempt != null
            && attempt.watchesBody()
            && answer instanceof Response response
            && response.body() != null
            && !response.body().isRepeatable()
        ? response.toBuilder().body(new WatchedFeignBody(response.body(), attempt)).build()
        : answer;
  }

  @Override
  public @Nullable Integer length() {
    return body.length();
  }

  @Override
  public boolean isRepeatable() {
    return false;
  }

  @Override
  public InputStream asInputStream() throws IOException {
    return WatchedStream.of(body.asInputStream(), attempt);
  }

  @Override
  public Reader asReader(Charset charset) throws IOException {
    return new InputStreamReader(asInputStream(), charset);
  }

  @Override
  public void close() throws IOException {
    attempt.call().endBody();
    attempt.call().endReading(); // of a run of small reads
    body.close();
  }
}
