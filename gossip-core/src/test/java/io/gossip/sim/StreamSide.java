package io.gossip.sim;

import io.gossip.swim.StreamEnd;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * One side of a TCP connection, as its kernel keeps it: everything that was written and has not
 * arrived, in order. A lost segment is sent again after 200 ms, 400 ms and so on, and no other
 * segment overtakes it.
 */
final class StreamSide {
  private static final long FIRST_RETRY_NANOS = 200_000_000L;
  private static final int LONGEST_RETRY = 6; // doublings: 12.8 s
  private static final int ATTEMPTS = 15;

  // The keepalive of the kernel, as the node sets it
  private static final long KEEPALIVE_OPENER_NANOS = 55_000_000_000L;
  private static final long KEEPALIVE_ACCEPTOR_NANOS = 210_000_000_000L;
  private static final long KEEPALIVE_INTERVAL_NANOS = 10_000_000_000L;
  private static final int KEEPALIVE_QUESTIONS = 3;

  /** Time without traffic after which a stream is closed, if it is not kept. */
  private static final long IDLE_NANOS = 30_000_000_000L;

  private final Network network;
  final Sockets sockets;
  private final ArrayDeque<Segment> unsent = new ArrayDeque<>();
  private long stream;
  private @Nullable StreamSide peer;
  private boolean established;
  private boolean ended;
  private boolean closedByProcess;
  private boolean forgotten; // by a device on the path: both sides wait
  private boolean keptAlive;
  private boolean pumping;
  private long wireFree; // when everything written will be on the wire
  private int attempts;
  private long usedAt; // time of the last segment in either direction
  private @Nullable InetSocketAddress otherEnd;

  StreamSide(Network network, Sockets sockets, long stream) {
    this.network = network;
    this.sockets = sockets;
    this.stream = stream;
  }

  /** A part of the stream that is sent in order. */
  private sealed interface Segment {
    long ready();

    /** The last step of the handshake: the other side learns of the stream. */
    record Open(long ready, InetSocketAddress from) implements Segment {}

    record Data(long ready, ByteBuffer bytes) implements Segment {}

    record End(long ready, StreamEnd how) implements Segment {}
  }

  @Nullable StreamSide peer() {
    return peer;
  }

  void pairWith(StreamSide other) {
    peer = other;
    other.peer = this;
  }

  /** Returns the address at the other end, as this side knows it. */
  @Nullable InetSocketAddress otherEnd() {
    return otherEnd;
  }

  void leadsTo(InetSocketAddress address) {
    otherEnd = address;
  }

  boolean isClosedByProcess() {
    return closedByProcess;
  }

  boolean isSettled() {
    return established || ended;
  }

  /** Makes the device on the path that keeps track of the stream forget it. */
  void forget() {
    forgotten = true;
    StreamSide other = peer;
    if (other != null) {
      other.forgotten = true;
    }
  }

  /** Notes that the machine has another address: nothing arrives at this one any more. */
  void lostItsAddress() {
    if (established) {
      forget();
    } else {
      fail(StreamEnd.FAILED);
    }
  }

  /** Resets the stream on both sides, as a device on the path can do. */
  void reset() {
    fail(StreamEnd.FAILED);
    StreamSide other = peer;
    if (other != null) {
      other.fail(StreamEnd.FAILED);
    }
  }

  /** Completes the handshake on the side that began it. */
  void establish(InetSocketAddress from) {
    if (isSettled() || closedByProcess || !sockets.isOpen()) {
      return;
    }
    established = true;
    used();
    enqueue(new Segment.Open(readyAt(), from));
    sockets.offer(new Input.Connected(stream));
  }

  /** Closes the stream if it is not used for some time, unless it is to be kept. */
  void endWhenIdle() {
    endWhenIdle(network.now() + IDLE_NANOS);
  }

  private void endWhenIdle(long due) {
    network.at(
        due,
        () -> {
          if (ended || closedByProcess || keptAlive || !sockets.isOpen()) {
            return;
          }
          if (network.now() - usedAt < IDLE_NANOS) {
            endWhenIdle(usedAt + IDLE_NANOS);
            return;
          }
          closeByProcess();
          sockets.offer(new Input.Closed(stream, StreamEnd.FAILED));
        });
  }

  /**
   * Keeps the stream: from now on the kernel asks regularly whether the other side still has it.
   */
  void keepAlive() {
    if (!keptAlive) {
      keptAlive = true;
      planKeepalive();
    }
  }

  private void planKeepalive() {
    network.after(
        stream > 0 ? KEEPALIVE_OPENER_NANOS : KEEPALIVE_ACCEPTOR_NANOS,
        () -> sendKeepalive(KEEPALIVE_QUESTIONS));
  }

  private void sendKeepalive(int questions) {
    StreamSide other = peer;
    if (ended || closedByProcess || other == null || !sockets.isOpen()) {
      return;
    }
    Machine there = other.sockets.machine;
    boolean forgottenByNow = isForgottenByNow(other);
    boolean isReset = forgottenByNow && network.tracking(sockets.machine, there).resets();
    boolean answered = !forgotten && there.powered && network.areJoined(sockets.machine, there);
    if (isReset || (answered && (other.ended || !other.sockets.isOpen()))) {
      fail(StreamEnd.FAILED);
    } else if (answered) {
      used();
      planKeepalive();
    } else if (questions == 1) {
      fail(StreamEnd.FAILED);
    } else {
      network.after(KEEPALIVE_INTERVAL_NANOS, () -> sendKeepalive(questions - 1));
    }
  }

  void write(ByteBuffer frame) {
    StreamSide other = requirePeer();
    wireFree = network.onWire(sockets.machine, other.sockets.machine, frame.remaining(), wireFree);
    enqueue(new Segment.Data(readyAt(), frame));
  }

  void closeByProcess() {
    closedByProcess = true;
    if (established) {
      enqueue(new Segment.End(readyAt(), StreamEnd.CLOSED));
    }
  }

  void endByKernel(StreamEnd how) {
    if (established && !closedByProcess) {
      closedByProcess = true;
      if (how == StreamEnd.FAILED) {
        unsent.clear();
      }
      enqueue(new Segment.End(readyAt(), how));
    }
  }

  /**
   * Ends the stream on this side. The process is informed, unless it has closed the stream itself.
   */
  void fail(StreamEnd how) {
    if (ended) {
      return;
    }
    ended = true;
    unsent.clear();
    if (stream != 0 && !closedByProcess) {
      sockets.offer(new Input.Closed(stream, how));
    }
  }

  private long readyAt() {
    return Math.max(wireFree, network.now())
        + network.streamDelay(sockets.machine, requirePeer().sockets.machine);
  }

  private StreamSide requirePeer() {
    StreamSide other = peer;
    if (other == null) {
      throw new IllegalStateException("stream " + stream + " is not connected yet");
    }
    return other;
  }

  private void enqueue(Segment segment) {
    if (ended) {
      return;
    }
    unsent.add(segment);
    if (!pumping) {
      pumping = true;
      network.at(segment.ready(), this::pump);
    }
  }

  private void pump() {
    pumping = false;
    Segment head = unsent.peek();
    StreamSide other = peer;
    if (head == null || ended || other == null || sockets.standing() == Sockets.Standing.GONE) {
      return;
    }
    BlockedPath clog = network.clog(sockets.machine, other.sockets.machine);
    if (clog != null) {
      pumping = true;
      clog.hold(this::pump);
      return;
    }
    if (isForgottenByNow(other)
        && network.tracking(sockets.machine, other.sockets.machine).resets()) {
      fail(StreamEnd.FAILED);
      return;
    }
    if (!arrives(head, other)) {
      retry();
      return;
    }
    attempts = 0;
    used();
    unsent.remove();
    arriveAt(other, head);
    Segment next = unsent.peek();
    if (next != null && !pumping) {
      pumping = true;
      network.at(Math.max(network.now(), next.ready()), this::pump);
    }
  }

  /**
   * Returns whether a device on the path has forgotten the stream because it was idle for too long.
   */
  private boolean isForgottenByNow(StreamSide other) {
    long limit = network.tracking(sockets.machine, other.sockets.machine).nanos();
    if (limit > 0 && network.now() - usedAt > limit) {
      forget();
      return true;
    }
    return false;
  }

  private void used() {
    usedAt = network.now();
    requirePeer().usedAt = usedAt;
  }

  private boolean arrives(Segment segment, StreamSide other) {
    if (forgotten || !network.streamSegmentArrives(sockets.machine, other.sockets.machine)) {
      return false;
    }
    if (other.sockets.standing() == Sockets.Standing.GONE) {
      return other.sockets.machine.powered; // a machine that was rebooted resets it
    }
    return !(segment instanceof Segment.Data data)
        || !other.sockets.isOpen()
        || other.sockets.hasRoom(data.bytes().remaining());
  }

  private void retry() {
    if (++attempts == ATTEMPTS) {
      fail(StreamEnd.FAILED);
      return;
    }
    pumping = true;
    network.after(FIRST_RETRY_NANOS << Math.min(attempts - 1, LONGEST_RETRY), this::pump);
  }

  private void arriveAt(StreamSide other, Segment segment) {
    if (!other.sockets.isOpen() || other.ended) {
      if (!(segment instanceof Segment.End)) {
        network.after(
            network.streamDelay(other.sockets.machine, sockets.machine),
            () -> fail(StreamEnd.FAILED));
      }
      return;
    }
    switch (segment) {
      case Segment.Open open -> {
        other.established = true;
        other.stream = other.sockets.accept(other);
        other.sockets.offer(new Input.Accepted(other.stream, open.from()));
      }
      case Segment.Data data -> {
        if (!other.closedByProcess) {
          other.sockets.offer(new Input.Frame(other.stream, data.bytes()));
        }
      }
      case Segment.End end -> other.fail(end.how());
    }
  }
}
