package io.gossip.spring.support.beans;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Puts off work for an add-on until the application uses it. Thread-safe. */
public final class FirstUse {

  private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
  private volatile boolean hasHappened;

  /** Notes a use, and does the work that has waited for it. */
  public void note() {
    hasHappened = true;
    for (Runnable work = waiting.poll(); work != null; work = waiting.poll()) {
      work.run();
    }
  }

  /** Returns whether the add-on has been used. */
  public boolean hasHappened() {
    return hasHappened;
  }

  /** Runs work at the first use, or now if that has happened. */
  public void then(Runnable work) {
    waiting.add(work);
    if (hasHappened) {
      note();
    }
  }
}
