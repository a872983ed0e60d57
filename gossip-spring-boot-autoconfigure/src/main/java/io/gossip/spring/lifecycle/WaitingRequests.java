package io.gossip.spring.lifecycle;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The requests for this instance that have not begun when its drain delay ends. They wait for a
 * thread of the web server, or for a connection in a member's pool. A graceful shutdown finishes
 * only those that have begun.
 */
final class WaitingRequests {

  /*
   * No API of all web servers shows their queue. So a connection without a request takes its turn
   * there: when the server closes it, all earlier requests have a thread. Later ones do not count,
   * so health probes and other steady traffic cannot hold the stop.
   */

  private static final Logger log = LoggerFactory.getLogger(WaitingRequests.class);
  private static final Duration LIMIT = Duration.ofSeconds(10);

  /** The time in which a request that has got a thread reaches the application. */
  private static final Duration MOMENT = Duration.ofMillis(100);

  private final InetSocketAddress server;
  private final BooleanSupplier membersStillCall;

  WaitingRequests(InetSocketAddress server, BooleanSupplier membersStillCall) {
    this.server = server;
    this.membersStillCall = membersStillCall;
  }

  /** Waits until they have begun, or for the limit. */
  void await() throws InterruptedException {
    long end = System.nanoTime() + LIMIT.toNanos();
    do {
      awaitTurn(end);
    } while (awaitMembers(end));
    if (millisUntil(end) <= 0) {
      log.warn(
          "The web server stops although requests have kept waiting or arriving for {} s, so some"
              + " may fail. A longer gossip.shutdown.drain-delay gives them more time",
          LIMIT.toSeconds());
    }
  }

  private void awaitTurn(long end) throws InterruptedException {
    long began = System.nanoTime();
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(server, Math.max(1, millisUntil(end)));
      socket.shutdownOutput();
      socket.setSoTimeout(Math.max(1, millisUntil(end)));
      int _ = socket.getInputStream().read();
    } catch (IOException e) {
      log.debug("The web server has not closed an empty connection in good order", e);
    }
    if (System.nanoTime() - began > MOMENT.toNanos()) { // there was a queue
      Thread.sleep(MOMENT);
    }
  }

  /** Returns whether their calls have ended only after a wait. */
  private boolean awaitMembers(long end) throws InterruptedException {
    boolean hasWaited = false;
    while (membersStillCall.getAsBoolean()) {
      if (millisUntil(end) <= 0) {
        return false;
      }
      hasWaited = true;
      Thread.sleep(10);
    }
    return hasWaited;
  }

  private static int millisUntil(long end) {
    return (int) Duration.ofNanos(end - System.nanoTime()).toMillis();
  }
}
