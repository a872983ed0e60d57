package io.gossip.spring.loadbalancer.clients;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.springframework.util.ClassUtils;

/**
 * The body of an answer. Its instance counts as busy during a read, and failed reads count. In a
 * long run of small reads it stays busy between them, because noting each would cost more than the
 * read.
 */
final class WatchedStream extends FilterInputStream {

  private static final boolean HAS_APACHE =
      ClassUtils.isPresent(
          "org.apache.hc.core5.http.io.EofSensorInputStream", WatchedStream.class.getClassLoader());

  private static final int SMALL_SIZE = 16;
  private static final int LONG_RUN = 64;

  private final Attempt attempt;
  private int smallReads;

  WatchedStream(InputStream body, Attempt attempt) {
    super(body);
    this.attempt = attempt;
  }

  /** Returns a watched stream that an application can cast as it could the body. */
  static InputStream of(InputStream body, Attempt attempt) {
    InputStream watched = new WatchedStream(body, attempt);
    return HAS_APACHE ? AbortableStream.of(body, watched, attempt) : watched;
  }

  @Override
  public int read() throws IOException {
    int next = -1;
    beginRead(1);
    try {
      next = in.read();
      return next;
    } catch (IOException | RuntimeException e) {
      attempt.bodyFailures().accept(e);
      throw e;
    } finally {
      endRead(next);
    }
  }

  @Override
  public int read(byte[] buffer, int offset, int length) throws IOException {
    int count = -1;
    beginRead(length);
    try {
      count = in.read(buffer, offset, length);
      return count;
    } catch (IOException | RuntimeException e) {
      attempt.bodyFailures().accept(e);
      throw e;
    } finally {
      endRead(count);
    }
  }

  @Override
  public void close() throws IOException {
    attempt.call().endBody();
    attempt.call().endReading();
    in.close();
  }

  private void beginRead(int size) {
    if (size > SMALL_SIZE) {
      smallReads = 0;
    }
    if (smallReads < LONG_RUN) {
      smallReads++;
      attempt.call().beginReading();
    }
  }

  private void endRead(int result) {
    if (result < 0) {
      smallReads = 0;
    }
    if (smallReads < LONG_RUN) {
      attempt.call().endReading();
    }
  }
}
