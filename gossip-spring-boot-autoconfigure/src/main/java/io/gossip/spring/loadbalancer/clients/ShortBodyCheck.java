package io.gossip.spring.loadbalancer.clients;

import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * Reports a body that ends before its {@code Content-Length}. Other clients throw then, but Java
 * 17's {@code HttpURLConnection} sees an ordinary end, and so does the reader of this stream.
 */
final class ShortBodyCheck extends FilterInputStream {

  private static final int NO_CONTENT = 204;
  private static final int NOT_MODIFIED = 304;

  private final Attempt attempt;
  private long missing;

  private ShortBodyCheck(InputStream body, long length, Attempt attempt) {
    super(body);
    this.attempt = attempt;
    missing = length;
  }

  /** Returns whether this is the stream of {@code HttpURLConnection}, and not a decoded one. */
  static boolean isNeeded(InputStream body) {
    return body.getClass().getName().startsWith("sun.net.www.");
  }

  /** Returns the stream itself if the answer has no body, whatever length it names. */
  static InputStream of(InputStream body, String method, int status, long length, Attempt attempt) {
    return length > 0 && hasBody(method, status) ? new ShortBodyCheck(body, length, attempt) : body;
  }

  static boolean hasBody(String method, int status) {
    return !method.equals("HEAD") && status != NO_CONTENT && status != NOT_MODIFIED;
  }

  /** Reads what the application has left, as when its parser has stopped at an error. */
  void readRest() {
    if (missing <= 0 || attempt.call().hasBodyEnded()) {
      return;
    }
    try (InputStream rest = this) {
      rest.transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      attempt.bodyFailures().accept(e);
    }
  }

  @Override
  public int read() throws IOException {
    int next = in.read();
    count(next < 0 ? -1 : 1);
    return next;
  }

  @Override
  public int read(byte[] buffer, int offset, int length) throws IOException {
    int count = in.read(buffer, offset, length);
    count(count);
    return count;
  }

  @Override
  public long skip(long length) throws IOException {
    long count = in.skip(length);
    missing -= count;
    return count;
  }

  private void count(int bytes) {
    if (bytes >= 0) {
      missing -= bytes;
    } else if (missing > 0) {
      attempt.bodyFailures().accept(new EOFException());
    }
  }
}
