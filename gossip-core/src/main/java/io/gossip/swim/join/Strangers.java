package io.gossip.swim.join;

import io.gossip.swim.kernel.Kernel;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The processes that this node has met at a reused address, and stays apart from. */
public final class Strangers {
  private static final long SECOND = 1_000_000_000L;
  private static final int MAX_APART = 256;

  /** The longest pause between two introductions to one process. */
  private static final long LONGEST_PAUSE_NANOS = 30 * SECOND;

  /** The time in which a process of this cluster usually joins in another way. */
  private static final long REPORTED_AFTER_NANOS = 10 * SECOND;

  private static final long KEPT_NANOS = 120 * SECOND;

  /** A process that has shown no proof, for the first time at {@code since}. */
  private record Apart(InetSocketAddress address, long since, long last) {}

  private final Kernel kernel;
  private final Map<Long, Apart> apart = new LinkedHashMap<>(); // by handle, the latest last

  public Strangers(Kernel kernel) {
    this.kernel = kernel;
  }

  /** Notes that a process has shown no proof. */
  void staysApart(long now, long handle, InetSocketAddress address) {
    Apart before = apart.remove(handle);
    apart.put(handle, new Apart(address, before == null ? now : before.since, now));
    if (apart.size() > MAX_APART) {
      apart.remove(apart.keySet().iterator().next());
    }
  }

  /** Returns whether it is time to ask a process for a proof. The pauses double. */
  boolean isDue(long now, long handle) {
    Apart known = apart.get(handle);
    return known == null
        || now - known.last >= Math.min(known.last - known.since, LONGEST_PAUSE_NANOS);
  }

  /** Returns the addresses of the processes that this node has lately stayed apart from. */
  public List<InetSocketAddress> addresses(long now) {
    if (apart.isEmpty()) {
      return List.of();
    }
    apart.entrySet().removeIf(each -> isOver(now, each.getKey(), each.getValue()));
    return apart.values().stream()
        .filter(each -> now - each.since >= REPORTED_AFTER_NANOS)
        .map(Apart::address)
        .distinct()
        .toList();
  }

  private boolean isOver(long now, long handle, Apart process) {
    return now - process.last > KEPT_NANOS
        || kernel.list.find(handle) != null
        || kernel.list.activeAt(process.address) != null;
  }
}
