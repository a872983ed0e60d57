package io.gossip.spring.loadbalancer.clients;

import io.gossip.spring.diagnostics.InstanceLostException;
import io.gossip.spring.loadbalancer.portcheck.Wait;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/**
 * The body of an answer, whose reads fail when they wait for a lost instance. Another thread then
 * closes the client's stream, so the reader gets no interrupt.
 */
final class EndableStream extends InputStream {

  private final InputStream body;
  private final Attempt attempt;
  private volatile @Nullable InstanceLostException lost;
  private boolean hasEnded;

  EndableStream(InputStream body, Attempt attempt) {
    this.body = body;
    this.attempt = attempt;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] buffer, int offset, int length) throws IOException {
    int count;
    try (Wait _ = beginWait()) {
      count = body.read(buffer, offset, length);
    } catch (IOException | RuntimeException e) {
      throwIfLost();
      throw e;
    }
    if (count < 0) {
      throwIfLost(); // a closed stream may look like the end of the answer
      hasEnded = true;
    }
    return count;
  }

  @Override
  public int available() throws IOException {
    return body.available();
  }

  @Override
  public void close() throws IOException {
    hasEnded = true;
    body.close();
  }

  /** Runs something else that reads the client's stream. */
  void whileWaiting(Runnable reading) {
    try (Wait _ = beginWait()) {
      reading.run();
    }
  }

  private @Nullable Wait beginWait() {
    Wait wait = hasEnded ? null : attempt.watch();
    if (wait != null) {
      wait.begin(this::end);
    }
    return wait;
  }

  private void end(InstanceLostException why) {
    lost = why;
    try {
      body.close();
    } catch (IOException e) {
      why.addSuppressed(e);
    }
  }

  private void throwIfLost() throws InstanceLostException {
    InstanceLostException why = lost;
    if (why != null) {
      why.fillInStackTrace(); // that of the reader
      throw why;
    }
  }
}
