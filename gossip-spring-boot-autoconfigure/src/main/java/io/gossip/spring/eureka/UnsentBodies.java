package io.gossip.spring.eureka;

import io.gossip.spring.service.ServerThread;
import io.netty.channel.Channel;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Bounds the memory that slow clients hold. Each keeps the version of the list that it reads. Not
 * thread-safe.
 */
final class UnsentBodies {
  private static final int MOST_BYTES = 16 << 20;

  /** So many always have room, because the largest list is larger than that. */
  private static final int LEAST_BODIES = 4;

  private static final int SMALL = 16 << 10;

  /** The oldest first. Clients share an array. */
  private final Map<Object, Set<Channel>> readers = new LinkedHashMap<>();

  private long bytes;

  void add(byte[] body, Channel reader) {
    if (body.length <= SMALL) {
      return;
    }
    bytes += readers.containsKey(body) ? 0 : body.length;
    readers.computeIfAbsent(body, any -> new HashSet<>()).add(reader);
    reader.closeFuture().addListener(closed -> remove(body, reader));
    if (bytes > MOST_BYTES && readers.size() > LEAST_BODIES) {
      List.copyOf(readers.values().iterator().next()).forEach(ServerThread::drop);
    }
  }

  private void remove(byte[] body, Channel reader) {
    Set<Channel> all = Objects.requireNonNull(readers.get(body));
    all.remove(reader);
    if (all.isEmpty()) {
      readers.remove(body);
      bytes -= body.length;
    }
  }
}
