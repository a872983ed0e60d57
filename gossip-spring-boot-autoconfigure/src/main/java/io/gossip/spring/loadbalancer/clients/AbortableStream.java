package io.gossip.spring.loadbalancer.clients;

import java.io.IOException;
import java.io.InputStream;
import org.apache.hc.core5.http.io.EofSensorInputStream;

/**
 * A {@link WatchedStream} with the type of Apache's streams. Applications cast to it for {@code
 * abort}, because {@code close} reads the rest of the body.
 */
final class AbortableStream extends EofSensorInputStream {

  private final EofSensorInputStream body;
  private final Attempt attempt;

  private AbortableStream(EofSensorInputStream body, InputStream watched, Attempt attempt) {
    super(watched, null);
    this.body = body;
    this.attempt = attempt;
  }

  /** Returns the watched stream itself unless the body is a stream of Apache's client. */
  static InputStream of(InputStream body, InputStream watched, Attempt attempt) {
    return body instanceof EofSensorInputStream apaches
        ? new AbortableStream(apaches, watched, attempt)
        : watched;
  }

  @Override
  public void abort() throws IOException {
    attempt.call().endBody(); // a read that now fails is not the instance's fault
    body.abort();
    super.abort();
  }
}
