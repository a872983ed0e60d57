package io.gossip.spring.fleet.eureka;

import io.gossip.spring.fleet.server.OpenConnections;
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

  /** But not with more bytes than this, unless it is a single one. */
  private static final int MOST_BYTES_OF_FEW = 48 << 20;

  private static final int SMALL = 16 << 10;

  /** The oldest first. Clients share the bytes. */
  private final Map<Body.Pieces, Set<Channel>> readers = new LinkedHashMap<>();

  private long bytes;

  void add(Body.Pieces body, Channel reader) {
    if (body.size() <= SMALL) {
      return;
    }
    bytes += readers.containsKey(body) ? 0 : body.size();
    readers.computeIfAbsent(body, any -> new HashSet<>()).add(reader);
    reader.closeFuture().addListener(closed -> remove(body, reader));
    if (bytes > (readers.size() > LEAST_BODIES ? MOST_BYTES : MOST_BYTES_OF_FEW)
        && readers.size() > 1) {
      List.copyOf(readers.values().iterator().next()).forEach(OpenConnections::drop);
    }
  }

  private void remove(Body.Pieces body, Channel reader) {
    Set<Channel> all = Objects.requireNonNull(readers.get(body));
    all.remove(reader);
    if (all.isEmpty()) {
      readers.remove(body);
      bytes -= body.size();
    }
  }
}
