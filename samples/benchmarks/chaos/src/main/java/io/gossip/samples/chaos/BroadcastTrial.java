package io.gossip.samples.chaos;

import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Sends messages through a new {@link Broadcast}, and measures their arrival at all members. */
final class BroadcastTrial implements AutoCloseable {

  static final int BYTES = 200;
  private static final int PATIENCE_SECONDS = 20;

  /** The distance between two counters, so that listeners do not share a cache line. */
  private static final int STRIDE = 16;

  enum Carrier {
    GOSSIP,
    GOSSIP_KEYS,
    JGROUPS,
    JGROUPS_KEYS,
    REDIS
  }

  record Burst(long arrived, int refused, double millis, long retainedBytes) {}

  private final Carrier carrier;
  private final AtomicLongArray counts = new AtomicLongArray(Broadcast.MEMBERS * STRIDE);
  private final Broadcast broadcast;
  private volatile @Nullable AtomicLongArray delays;
  private long sent;

  BroadcastTrial(Carrier carrier) throws Exception {
    this.carrier = carrier;
    List<Consumer<byte[]>> listeners =
        IntStream.range(0, Broadcast.MEMBERS)
            .<Consumer<byte[]>>mapToObj(member -> payload -> receive(member, payload))
            .toList();
    broadcast =
        switch (carrier) {
          case GOSSIP -> new GossipBroadcast(false, listeners);
          case GOSSIP_KEYS -> new GossipBroadcast(true, listeners);
          case JGROUPS -> new JGroupsBroadcast(false, listeners);
          case JGROUPS_KEYS -> new JGroupsBroadcast(true, listeners);
          case REDIS -> new RedisBroadcast(listeners);
        };
    send(new byte[BYTES]); // opens the connections
    awaitAll();
  }

  /**
   * Returns how many messages a second arrive at all members. The publisher stays at most {@code
   * window} messages ahead of the slowest listener, because gossip would leave that one behind.
   */
  double rate(int seconds, int window) {
    long before = sent;
    long begin = System.nanoTime();
    while (System.nanoTime() - begin < seconds * 1_000_000_000L) {
      long room = Math.min(100, window - (sent - arrived()));
      if (room <= 0) {
        LockSupport.parkNanos(100_000);
      }
      for (long count = 0; count < room; count++) {
        send(new byte[BYTES]);
      }
    }
    awaitAll();
    return (sent - before) * 1e9 / (System.nanoTime() - begin);
  }

  /** Sends 1,000 messages a second, and returns the time of each until its last listener. */
  LongStream delayNanos(int seconds) {
    AtomicLongArray measured = new AtomicLongArray(seconds * 1_000);
    delays = measured;
    long begin = System.nanoTime();
    for (int index = 0; index < measured.length(); index++) {
      Wait.untilNanoTime(begin + index * 1_000_000L);
      if (!send(ByteBuffer.allocate(BYTES).putInt(index).putLong(System.nanoTime()).array())) {
        throw new IllegalStateException(carrier + " has refused a message");
      }
    }
    awaitAll();
    delays = null;
    return IntStream.range(0, measured.length()).mapToLong(measured::get);
  }

  /** Publishes in a plain loop, which neither waits nor tries again. */
  Burst burst(int count, int bytes) {
    long heapBefore = liveHeapBytes();
    long before = sent;
    int refused = 0;
    long begin = System.nanoTime();
    for (int index = 0; index < count; index++) {
      if (!send(new byte[bytes])) {
        refused++;
      }
    }
    Wait.atMost(PATIENCE_SECONDS, () -> arrived() >= sent);
    double millis = (System.nanoTime() - begin) / 1e6;
    return new Burst(arrived() - before, refused, millis, liveHeapBytes() - heapBefore);
  }

  private boolean send(byte[] payload) {
    boolean accepted = broadcast.publish(payload);
    if (accepted) {
      sent++;
    }
    return accepted;
  }

  private void receive(int member, byte[] payload) {
    AtomicLongArray measured = delays;
    if (measured != null) {
      ByteBuffer fields = ByteBuffer.wrap(payload);
      measured.accumulateAndGet(fields.getInt(), System.nanoTime() - fields.getLong(), Math::max);
    }
    counts.incrementAndGet(member * STRIDE);
  }

  private void awaitAll() {
    if (!Wait.atMost(PATIENCE_SECONDS, () -> arrived() == sent)) {
      throw new IllegalStateException(
          carrier + ": a member has " + arrived() + " of " + sent + " messages");
    }
  }

  private long arrived() {
    long least = Long.MAX_VALUE;
    for (int member = 0; member < Broadcast.MEMBERS; member++) {
      least = Math.min(least, counts.get(member * STRIDE));
    }
    return least;
  }

  private static long liveHeapBytes() {
    System.gc();
    ProcessGroup.pause(300); // for the last confirmations, and for cleaners
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }

  @Override
  public void close() {
    broadcast.close();
  }
}
