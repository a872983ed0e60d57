package io.gossip.sim;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;

/**
 * Processes with message streams, and the TCP between them, in virtual time. The test plays the
 * part of membership, so it can make views as late and as wrong as it likes.
 */
final class StreamWorld {

  static final long MILLI = 1_000_000;

  private static final int WINDOW_BYTES = 128 * 1024;
  private static final int SEGMENT_BYTES = 4 * 1024;
  private static final long FIRST_RETRY = 200 * MILLI;

  private record Event(long at, long order, Runnable action) {}

  private record Written(int bytes, Runnable arrival) {}

  final SplittableRandom random;
  final List<StreamProcess> processes = new ArrayList<>();
  final List<StreamProcess.Sent> sent = new ArrayList<>();

  /** Whether packets between two processes are lost. */
  BiPredicate<StreamProcess, StreamProcess> isCut = (one, other) -> false;

  long roomBytes = 28 << 20;
  long now;

  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::order));
  private long order;

  StreamWorld(long seed) {
    this.random = new SplittableRandom(seed);
  }

  StreamProcess add(boolean listens) {
    StreamProcess process = new StreamProcess(this, processes.size(), listens);
    processes.add(process);
    return process;
  }

  /** Starts listeners that know each other, and returns the first process. */
  StreamProcess start(int listeners) {
    for (int i = 0; i < listeners; i++) {
      add(true);
    }
    updateViews(0);
    run(1);
    return processes.get(0);
  }

  /** Lets each process learn within this time whom it can reach. */
  void updateViews(int millis) {
    processes.forEach(process -> after(random.nextLong(millis * MILLI + 1), process::updateView));
  }

  void after(long nanos, Runnable action) {
    events.add(new Event(now + nanos, order++, action));
  }

  void run(long millis) {
    long end = now + millis * MILLI;
    while (!events.isEmpty() && events.element().at <= end) {
      Event next = events.remove();
      now = next.at;
      next.action.run();
    }
    now = end;
  }

  boolean separates(StreamProcess one, StreamProcess other) {
    return isCut.test(one, other) || isCut.test(other, one);
  }

  /**
   * One direction of a stream. A packet takes 0.25 to 1 ms, and is repeated ever more rarely while
   * it is lost.
   */
  final class Direction {
    final StreamProcess to;
    final long idThere;

    private final StreamProcess from;
    private final ArrayDeque<Written> underWay = new ArrayDeque<>();
    private int unreadBytes;

    /** The bytes of the first frame that have crossed a slow link. */
    private int crossedBytes;

    Direction(StreamProcess from, StreamProcess to, long idThere) {
      this.from = from;
      this.to = to;
      this.idThere = idThere;
    }

    boolean isWritable() {
      return unreadBytes < WINDOW_BYTES;
    }

    void send(int bytes, Runnable arrival) {
      unreadBytes += bytes;
      if (underWay.isEmpty()) {
        after(random.nextLong(MILLI / 4, MILLI), () -> transmit(FIRST_RETRY));
      }
      underWay.add(new Written(bytes, arrival));
    }

    private void transmit(long retry) {
      if (from.hasCrashed) {
        underWay.clear();
      } else if (separates(from, to)) {
        after(retry, () -> transmit(2 * retry));
      } else if (to.downlink == null) {
        arrive(Integer.MAX_VALUE - crossedBytes);
      } else {
        // The streams share the link segment by segment. One that is reset needs no more of it.
        int waiting = underWay.stream().mapToInt(Written::bytes).sum() - crossedBytes;
        boolean isReset = !to.streams.containsKey(idThere);
        int bytes = isReset ? waiting : Math.min(waiting, SEGMENT_BYTES);
        after(isReset ? 0 : to.downlink.stream(now, bytes), () -> arrive(bytes));
      }
    }

    private void arrive(int bytes) {
      crossedBytes += bytes;
      List<Written> whole = new ArrayList<>();
      while (!underWay.isEmpty() && underWay.element().bytes <= crossedBytes) {
        crossedBytes -= underWay.element().bytes;
        whole.add(underWay.remove());
      }
      if (underWay.isEmpty()) {
        crossedBytes = 0;
      } else {
        after(0, () -> transmit(FIRST_RETRY));
      }
      to.input(whole.isEmpty() ? () -> to.receiving(idThere) : () -> whole.forEach(this::read));
    }

    private void read(Written frame) {
      if (!isWritable()) {
        after(MILLI, () -> from.input(() -> {}));
      }
      unreadBytes -= frame.bytes;
      frame.arrival.run();
    }
  }
}
