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
  private @Nullable Wait ofReads;
  private boolean hasEnded;

  EndableStream(InputStream body, Attempt attempt) {
    this.body = body;
    this.attempt = attempt;
  }

  @Override
  public int read() throws IOException {
    Wait wait = beginRead();
    int next;
    try {
      next = body.read();
    } catch (IOException | RuntimeException e) {
      throwIfLost();
      throw e;
    } finally {
      endRead(wait);
    }
    return next < 0 ? atEnd() : next;
  }

  @Override
  public int read(byte[] buffer, int offset, int length) throws IOException {
    Wait wait = beginRead();
    int count;
    try {
      count = body.read(buffer, offset, length);
    } catch (IOException | RuntimeException e) {
      throwIfLost();
      throw e;
    } finally {
      endRead(wait);
    }
    return count < 0 ? atEnd() : count;
  }

  @Override
  public int available() throws IOException {
    return body.available();
  }

  @Override
  public void close() throws IOException {
    hasEnded = true;
    closeWaitOfReads();
    body.close();
  }

  /** Runs something else that reads the client's stream. */
  void whileWaiting(Runnable reading) {
    try (Wait _ = beginWait()) {
      reading.run();
    } finally {
      closeWaitOfReads();
    }
  }

  private @Nullable Wait beginRead() {
    Wait wait = ofReads;
    while (wait == null || !wait.beginRead()) {
      closeWaitOfReads();
      wait = beginWait();
      if (wait == null) {
        return null;
      }
      ofReads = wait;
    }
    return wait;
  }

  private static void endRead(@Nullable Wait wait) {
    if (wait != null) {
      wait.endRead();
    }
  }

  private int atEnd() throws InstanceLostException {
    closeWaitOfReads();
    throwIfLost(); // a closed stream may look like the end of the answer
    hasEnded = true;
    return -1;
  }

  private void closeWaitOfReads() {
    Wait wait = ofReads;
    if (wait != null) {
      ofReads = null;
      wait.close();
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
