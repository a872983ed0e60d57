package io.gossip.spring.loadbalancer.clients;

import io.gossip.spring.diagnostics.InstanceLostException;
import io.gossip.spring.loadbalancer.portcheck.Wait;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Interrupts an HTTP client that waits for the answer of a lost instance. The thread is the
 * application's, so the interrupt is taken back before any code of the application runs: it would
 * close each file channel that the thread touches.
 */
final class Interruption {

  private final Thread thread = Thread.currentThread();
  private @Nullable InstanceLostException lost;
  private boolean isOver;

  private Interruption() {}

  /**
   * Sends a request.
   *
   * @param client reacts to an interrupt at once, and runs no code of the application
   */
  static <T> T during(Wait wait, BlockingAttempts.Sender<T, IOException> client)
      throws IOException {
    Interruption interruption = new Interruption();
    wait.begin(interruption::interrupt);
    try {
      return client.send();
    } catch (IOException | RuntimeException e) {
      InstanceLostException lost = interruption.end();
      if (lost == null) {
        throw e;
      }
      lost.fillInStackTrace(); // that of the caller
      lost.addSuppressed(e);
      throw lost;
    } finally {
      wait.pause();
      interruption.end();
    }
  }

  private synchronized void interrupt(InstanceLostException why) {
    if (!isOver && !thread.isInterrupted()) {
      lost = why;
      thread.interrupt();
    }
  }

  /** Returns why the thread was interrupted from here; {@code null} if it was not. */
  private synchronized @Nullable InstanceLostException end() {
    if (!isOver && lost != null) {
      Thread.interrupted();
    }
    isOver = true;
    return lost;
  }
}
