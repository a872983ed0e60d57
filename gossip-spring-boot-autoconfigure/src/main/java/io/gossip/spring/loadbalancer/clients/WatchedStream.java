package io.gossip.spring.loadbalancer.clients;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** The body of an answer. Its instance counts as busy during a read, and failed reads count. */
final class WatchedStream extends FilterInputStream {

  private final Attempt attempt;

  WatchedStream(InputStream body, Attempt attempt) {
    super(body);
    this.attempt = attempt;
  }

  @Override
  public int read() throws IOException {
    attempt.call().beginReading();
    try {
      return in.read();
    } catch (IOException | RuntimeException e) {
      attempt.bodyFailures().accept(e);
      throw e;
    } finally {
      attempt.call().endReading();
    }
  }

  @Override
  public int read(byte[] buffer, int offset, int length) throws IOException {
    attempt.call().beginReading();
    try {
      return in.read(buffer, offset, length);
    } catch (IOException | RuntimeException e) {
      attempt.bodyFailures().accept(e);
      throw e;
    } finally {
      attempt.call().endReading();
    }
  }

  @Override
  public void close() throws IOException {
    attempt.call().endBody();
    in.close();
  }
}
