package io.gossip.internal.io;

import java.lang.ref.SoftReference;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The error that has ended one run of a node, if any, and the wait for the memory that is needed to
 * deal with it. Thread-safe. It works on a full heap: nothing here allocates, except to find out
 * whether it can.
 */
public final class Breakdown {

  /*
   * These errors can interrupt any line. Afterwards the state machine may have lost a timer or half
   * of a change, and Netty may have closed a socket. So the run is replaced, not repaired. The
   * classes are loaded here, because loading needs memory.
   */
  private static final Class<?>[] FATAL = {VirtualMachineError.class, LinkageError.class};

  private static final int MAX_CAUSES = 8;

  /** Two megabytes, in pieces for which no collector needs a region of their own. */
  private static final int PIECES = 64;

  private static final int PIECE_BYTES = 32 * 1024;

  /** Each attempt on a full heap costs the process a full collection. */
  private static final long MEMORY_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final long FIRST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final int MAX_DOUBLINGS = 4; // 8 s
  private static final long NANOS_PER_MILLI = 1_000_000;

  private volatile @Nullable Throwable cause;
  private volatile boolean isGivenUp;

  /** The JVM clears all soft references before it throws an {@link OutOfMemoryError}. */
  private volatile SoftReference<Object> signOfRoom = new SoftReference<>(new Object());

  @SuppressWarnings("UnusedVariable") // keeps the compiler from leaving the allocation out
  private volatile byte @Nullable [][] trial;

  /** Returns the first error; {@code null} while the run is well. */
  public @Nullable Throwable cause() {
    return cause;
  }

  /** Ends the run. Returns at once. */
  public synchronized void note(Throwable error) {
    if (cause == null) {
      cause = error;
    }
  }

  /**
   * Ends the run, and holds the I/O thread until there is memory. Whatever it did on a full heap
   * could fail half-way: closing a socket, or initializing a class, which is tried only once.
   */
  public void begin(Throwable error) {
    note(error);
    awaitMemory();
  }

  /** Does what {@link #begin} does if a run cannot go on after this, and returns whether so. */
  boolean beginIfFatal(Throwable thrown) {
    Throwable each = thrown;
    for (int i = 0; each != null && i < MAX_CAUSES; i++, each = each.getCause()) {
      for (Class<?> fatal : FATAL) {
        if (fatal.isInstance(each)) {
          begin(each);
          return true;
        }
      }
    }
    return false;
  }

  /** Ends all waits, now and later, because the node stops. */
  public synchronized void giveUp() {
    isGivenUp = true;
    notifyAll();
  }

  public boolean isGivenUp() {
    return isGivenUp;
  }

  /** Waits until the heap has room, or the node stops. */
  public void awaitMemory() {
    while (!isGivenUp && !hasMemory()) {
      pause(MEMORY_PAUSE_NANOS);
    }
  }

  /**
   * Does the same if the heap may have been full since the last wait, so that no step of the node
   * begins on a full heap. If the first use of a lambda lacks memory, the JVM may refuse it for
   * good.
   */
  public void awaitMemoryIfShort() {
    if (signOfRoom.get() == null) {
      awaitMemory();
    }
  }

  /**
   * Waits before a run is replaced: longer after each failure in a row, and until there is memory.
   */
  public void awaitNextStart(int failuresInARow) {
    if (failuresInARow > 0) {
      pause(FIRST_PAUSE_NANOS << Math.min(failuresInARow - 1, MAX_DOUBLINGS));
    }
    awaitMemory();
  }

  /** Waits for this time, or until the node stops. */
  public synchronized void pause(long nanos) {
    long end = System.nanoTime() + nanos;
    for (long rest = nanos; rest > 0 && !isGivenUp; rest = end - System.nanoTime()) {
      try {
        wait(rest / NANOS_PER_MILLI + 1);
      } catch (InterruptedException | OutOfMemoryError e) {
        // The node never interrupts its I/O thread. On a full heap the exception cannot be made.
      }
    }
  }

  private boolean hasMemory() {
    try {
      trial = new byte[PIECES][PIECE_BYTES];
      signOfRoom = new SoftReference<>(new Object());
      return true;
    } catch (OutOfMemoryError e) {
      return false;
    } finally {
      trial = null;
    }
  }
}
