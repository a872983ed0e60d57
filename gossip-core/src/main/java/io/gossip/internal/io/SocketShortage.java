package io.gossip.internal.io;

import io.gossip.membership.NodeId;
import io.gossip.membership.Problem;
import io.netty.channel.ChannelException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Notices that this process cannot create sockets, as when it has no free file descriptor. Then
 * connections and look-ups fail although the network is well. For the event loop only.
 */
public final class SocketShortage {

  /** Within this time, the node has tried again each seed and watch link that had failed. */
  private static final long SHOWN_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final Transport transport;
  private @Nullable Throwable failure;
  private long failedAt;

  public SocketShortage(Transport transport) {
    this.transport = transport;
  }

  /** Tries to create a socket, and returns whether that has failed. */
  public boolean isPresent() {
    try {
      transport.streams().newChannel().unsafe().closeForcibly();
      return false;
    } catch (ChannelException e) {
      add(e);
      return true;
    }
  }

  /** Notes that a socket could not be created. */
  void add(Throwable cause) {
    failure = cause.getCause() == null ? cause : cause.getCause();
    failedAt = System.nanoTime();
  }

  /** Returns the problem; {@code null} if there was none within the last minute. */
  public @Nullable Problem problem(NodeId node) {
    return failure == null || System.nanoTime() - failedAt > SHOWN_NANOS
        ? null
        : new Problem(
            Problem.Kind.NO_SOCKETS,
            node,
            "This process could not create a socket ("
                + failure.getMessage()
                + "), and without one it can neither open nor accept TCP connections",
            "If it has no free file descriptor, find what keeps files or connections open, or raise"
                + " its limit (ulimit -n). The node needs no restart");
  }
}
