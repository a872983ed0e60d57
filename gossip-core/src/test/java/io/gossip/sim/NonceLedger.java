package io.gossip.sim;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks for every encrypted datagram that its nonce was not used before with the same key (S11).
 *
 * <p>The key of a datagram is made of a key of the key ring and the session that the datagram
 * names; the nonce is its counter. So no pair repeats if no two processes ever use one session, and
 * if the counters of each session only rise. It is enough to keep the last counter of each session.
 */
public final class NonceLedger {
  static final int KEY_AT = 4;
  static final int SESSION_AT = 8;
  static final int COUNTER_AT = 28;

  // Never iterated, so that hash order has no effect.
  private final Map<Use, Last> uses = new HashMap<>();
  private long datagrams;

  private record Use(int key, long head, int tail) {}

  private static final class Last {
    final Object owner;
    long counter;

    Last(Object owner) {
      this.owner = owner;
    }
  }

  /** Creates an empty ledger. */
  public NonceLedger() {}

  /**
   * Checks a datagram that a process has encrypted.
   *
   * @param process the process; a restarted member is another process
   * @throws Violation if its key and nonce have been used before, or might have been
   */
  @SuppressWarnings("ReferenceEquality") // a process is known by its identity
  public void sealed(Object process, ByteBuffer datagram) {
    int at = datagram.position();
    Use use =
        new Use(
            datagram.getInt(at + KEY_AT),
            datagram.getLong(at + SESSION_AT),
            datagram.getInt(at + SESSION_AT + Long.BYTES));
    long counter = Integer.toUnsignedLong(datagram.getInt(at + COUNTER_AT));
    Last last = uses.computeIfAbsent(use, first -> new Last(process));
    if (last.owner != process || counter <= last.counter) {
      throw new Violation(
          "S11: " + process + " uses counter " + counter + " after " + last.counter + " in " + use);
    }
    last.counter = counter;
    datagrams++;
  }

  /** Returns the number of datagrams that were checked. */
  public long datagrams() {
    return datagrams;
  }

  /** Returns the number of sessions in which they were encrypted. */
  public int sessions() {
    return uses.size();
  }
}
