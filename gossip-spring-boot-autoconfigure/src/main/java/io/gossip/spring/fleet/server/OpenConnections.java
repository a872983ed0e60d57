package io.gossip.spring.fleet.server;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Bounds the connections of one port, and the bytes that it holds for those that have shown no
 * password. The oldest one makes room, so that silent ones keep no client out. Not thread-safe.
 */
public final class OpenConnections {

  public static final int MAX_UNPROVEN_BYTES = 2 << 20;

  private final int max;
  private final Set<Channel> all = new LinkedHashSet<>();
  private final Map<Channel, Integer> held = new LinkedHashMap<>();
  private int heldBytes;

  public OpenConnections(int max) {
    this.max = max;
  }

  void add(Channel channel) {
    if (all.size() >= max) {
      remove(all.iterator().next());
    }
    all.add(channel);
    channel.closeFuture().addListener(closed -> forget(channel));
  }

  /** Counts bytes that are kept for a connection, or with a negative number gives them back. */
  public void hold(Channel channel, int bytes) {
    if (all.contains(channel)) {
      heldBytes += bytes;
      held.merge(channel, bytes, (before, more) -> before + more == 0 ? null : before + more);
    }
    while (heldBytes > MAX_UNPROVEN_BYTES) {
      remove(held.keySet().iterator().next());
    }
  }

  /** Gives all bytes of a connection back. */
  public void release(Channel channel) {
    Integer bytes = held.remove(channel);
    heldBytes -= bytes == null ? 0 : bytes;
  }

  private void remove(Channel channel) {
    forget(channel);
    drop(channel);
  }

  private void forget(Channel channel) {
    all.remove(channel);
    release(channel);
  }

  /** Closes a connection past its handlers: TLS would wait for a client that does not read. */
  @SuppressWarnings("FutureReturnValueIgnored") // nothing follows the close
  public static void drop(Channel channel) {
    ChannelHandlerContext first = channel.pipeline().firstContext();
    if (first == null) {
      channel.close();
    } else {
      first.close();
    }
  }
}
