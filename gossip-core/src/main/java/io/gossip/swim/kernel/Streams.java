package io.gossip.swim.kernel;

import io.gossip.swim.Output;
import io.gossip.swim.StreamEnd;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.Map;

/** The streams that this node has opened, each with the part that uses it. */
public final class Streams {

  /** A part of this node that opens streams. */
  public interface Owner {
    /** The host at the other end has accepted the connection. Its process may be stopped. */
    default void reached(long stream) {}

    /** The stream is open. */
    void connected(long now, long stream);

    /** The stream has ended, or could not be opened. It is not called for {@link #close}. */
    void closed(long now, long stream, StreamEnd end);
  }

  private final Output output;
  private final Map<Long, Owner> owners = new LinkedHashMap<>();
  private long last;

  public Streams(Output output) {
    this.output = output;
  }

  /** Returns the number of a new stream: 1, 2, 3 and so on. */
  public long next(Owner owner) {
    owners.put(++last, owner);
    return last;
  }

  /** Opens the stream with this number. */
  public void connect(long stream, InetSocketAddress to) {
    output.connect(stream, to);
  }

  /** Closes a stream for its owner. */
  public void close(long stream) {
    owners.remove(stream);
    output.close(stream);
  }

  public void reached(long stream) {
    Owner owner = owners.get(stream);
    if (owner != null) {
      owner.reached(stream);
    }
  }

  public void connected(long now, long stream) {
    Owner owner = owners.get(stream);
    if (owner != null) {
      owner.connected(now, stream);
    }
  }

  /** Returns whether this node had opened the stream. */
  public boolean closed(long now, long stream, StreamEnd end) {
    Owner owner = owners.remove(stream);
    if (owner != null) {
      owner.closed(now, stream, end);
    }
    return owner != null;
  }
}
