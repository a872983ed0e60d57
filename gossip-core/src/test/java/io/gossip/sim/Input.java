package io.gossip.sim;

import io.gossip.swim.Seed;
import io.gossip.swim.StreamEnd;
import io.gossip.swim.engine.Swim;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * An input of a process. The kernel keeps it while the process cannot handle it. Bytes are
 * read-only and are read from a duplicate.
 */
sealed interface Input {

  /** Passes the input to the state machine. */
  void reach(Swim swim, long now);

  /** Returns the bytes that the input takes in the kernel's buffers. */
  default int size() {
    return 0;
  }

  record Datagram(InetSocketAddress from, ByteBuffer bytes) implements Input {
    @Override
    public void reach(Swim swim, long now) {
      swim.receive(now, from, bytes.duplicate());
    }

    @Override
    public int size() {
      return bytes.remaining();
    }
  }

  /** An input about a stream of the process. */
  sealed interface OfStream extends Input {
    long stream();
  }

  record Connected(long stream) implements OfStream {
    @Override
    public void reach(Swim swim, long now) {
      swim.connected(now, stream);
    }
  }

  record Accepted(long stream, InetSocketAddress from) implements OfStream {
    @Override
    public void reach(Swim swim, long now) {
      swim.noticePause(now);
    }
  }

  record Frame(long stream, ByteBuffer bytes) implements OfStream {
    @Override
    public void reach(Swim swim, long now) {
      swim.received(now, stream, bytes.duplicate());
    }

    @Override
    public int size() {
      return bytes.remaining();
    }
  }

  record Closed(long stream, StreamEnd end) implements OfStream {
    @Override
    public void reach(Swim swim, long now) {
      swim.closed(now, stream, end);
    }
  }

  record Resolved(Seed seed, List<InetSocketAddress> addresses) implements Input {
    @Override
    public void reach(Swim swim, long now) {
      swim.resolved(now, seed, addresses);
    }
  }

  /** Work of the message streams, which a real node does beside the state machine. */
  record OfMessages(Runnable action) implements Input {
    @Override
    public void reach(Swim swim, long now) {
      throw new IllegalStateException("the streams of messages take this input");
    }
  }

  /** A call by the application. */
  record Call(String what, Action action) implements Input {
    @Override
    public void reach(Swim swim, long now) {
      action.on(swim, now);
    }
  }

  /** What a call does with the state machine. */
  interface Action {
    void on(Swim swim, long now);
  }
}
