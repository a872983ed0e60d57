package io.gossip.internal.delivery;

import io.gossip.membership.OneLine;
import io.gossip.netty.ListenerWatch;
import io.gossip.netty.ShellStats;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls one listener of the application so that nothing it does ends the delivery: neither a
 * checked exception, as other languages throw them, nor an error, nor an interruption of the
 * thread.
 */
final class ListenerCalls {

  private static final Logger log = LoggerFactory.getLogger(ListenerCalls.class);

  private final ListenerWatch watch;
  private final ShellStats stats;
  private final String warning;

  /**
   * Creates the calls.
   *
   * @param warning what is logged when the listener throws
   */
  ListenerCalls(ListenerWatch watch, ShellStats stats, String warning) {
    this.watch = watch;
    this.stats = stats;
    this.warning = warning;
  }

  /** Makes a call. Never throws. */
  void run(Runnable call) {
    try {
      watch.begin();
      call.run();
    } catch (Throwable e) {
      failed(e);
    } finally {
      watch.end();
      Thread.interrupted(); // the node never interrupts these threads
    }
  }

  private void failed(Throwable failure) {
    try {
      stats.add(ShellStats.Counter.LISTENER_FAILURES);
      if (failure instanceof OutOfMemoryError) {
        log.error("A listener has missed a call, because the process was out of memory", failure);
      } else {
        log.error(warning, OneLine.trace(failure));
      }
    } catch (Throwable unlogged) {
      // Logging needs memory too. The next call matters more than this line.
    }
  }
}
