package io.gossip.spring.clients;

import io.gossip.spring.diagnostics.InstanceLostException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** The body of an answer. Its reads fail when its instance is lost, and their failures count. */
final class WatchedStream extends FilterInputStream {

  private final Attempt attempt;
  private final boolean isOfTheJdk;

  /**
   * Creates the stream.
   *
   * @param response the object from which the body comes
   */
  WatchedStream(InputStream body, Object response, Attempt attempt) {
    super(body);
    this.attempt = attempt;
    isOfTheJdk = isOfTheJdk(body) || isOfTheJdk(response);
  }

  @Override
  public int read() throws IOException {
    try {
      if (in.available() > 0) {
        return in.read();
      }
    } catch (IOException | RuntimeException e) {
      attempt.bodyFailures().accept(e);
      throw e;
    }
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] buffer, int offset, int length) throws IOException {
    Interruption interruption = Interruption.begin(attempt, this::closeIfOfTheJdk);
    int count;
    attempt.call().beginReading();
    try (interruption) {
      count = in.read(buffer, offset, length);
    } catch (IOException | RuntimeException e) {
      throwIfLost(interruption);
      attempt.bodyFailures().accept(e);
      throw e;
    } finally {
      attempt.call().endReading();
    }
    throwIfLost(interruption); // a closed stream may look like the end of the answer
    return count;
  }

  @Override
  public void close() throws IOException {
    attempt.call().endBody();
    in.close();
  }

  private static boolean isOfTheJdk(Object part) {
    String type = part.getClass().getName();
    return type.startsWith("jdk.internal.net.http.") || type.contains(".JdkClientHttp");
  }

  private void throwIfLost(Interruption interruption) throws IOException {
    InstanceLostException lost = interruption.lost();
    if (lost != null) {
      try {
        in.close(); // or closing the response would wait for the rest of the body
      } catch (IOException e) {
        lost.addSuppressed(e);
      }
      throw lost;
    }
  }

  /** The stream of Java 17's client ignores interrupts. Closing that of other clients may wait. */
  private void closeIfOfTheJdk() {
    try {
      if (isOfTheJdk) {
        in.close();
      }
    } catch (IOException e) {
      // the reader throws the reason
    }
  }
}
