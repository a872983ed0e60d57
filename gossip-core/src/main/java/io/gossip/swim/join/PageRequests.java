package io.gossip.swim.join;

import io.gossip.swim.kernel.Kernel;
import io.gossip.wire.JoinMessage.Page;
import io.gossip.wire.JoinMessage.PageRequest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Asks the members that have accepted this node for their views, page by page. Seeds are asked one
 * after the other, because the view of the first one is usually enough.
 */
final class PageRequests {

  /** How long a seed is not asked while another one sends its pages. */
  private static final long OTHER_PAGES_NANOS = 250_000_000L;

  /** Gets the streams on which nothing is left to ask. It has to call {@link #forget}. */
  interface Listener {
    void done(long now, long stream);
  }

  /**
   * A member that has accepted this node.
   *
   * @param members the number of active members that it knew then
   */
  record Source(long handle, int members, boolean isSeed, MergeCheck merge) {}

  private final Kernel kernel;
  private final Listener listener;
  private final Map<Long, Source> waiting = new LinkedHashMap<>(); // by stream
  private final Map<Long, Source> asked = new LinkedHashMap<>(); // by stream

  PageRequests(Kernel kernel, Listener listener) {
    this.kernel = kernel;
    this.listener = listener;
  }

  /** Asks for the first page on this stream, now or when it is its turn. */
  void add(long now, long stream, Source source) {
    if (asked.containsKey(stream) || waiting.putIfAbsent(stream, source) != null) {
      return;
    }
    if (source.isSeed && !asked.isEmpty()) {
      kernel.timers.always(now + OTHER_PAGES_NANOS, then -> ask(then, stream));
    } else {
      ask(now, stream);
    }
  }

  private void ask(long now, long stream) {
    Source source = waiting.remove(stream);
    if (source == null) {
      return;
    }
    if (source.merge.cameWithOtherSeed(source.handle)
        && source.members <= kernel.list.activeCount()) {
      listener.done(now, stream);
    } else {
      asked.put(stream, source);
      kernel.outbox.frame(now, stream, List.of(new PageRequest(0)));
    }
  }

  /** Goes on after the members of a page have been applied. */
  void applied(long now, long stream, Page page) {
    if (page.last() != 0) {
      kernel.outbox.frame(now, stream, List.of(new PageRequest(page.last())));
      return;
    }
    Source source = asked.get(stream);
    if (source != null && kernel.list.activeCount() < source.members) {
      kernel.storm.begin(now); // a busy seed sends only a few
    }
    listener.done(now, stream);
    while (asked.isEmpty() && !waiting.isEmpty()) {
      ask(now, waiting.keySet().iterator().next());
    }
  }

  boolean isAsking() {
    return !asked.isEmpty();
  }

  /** Notes that a stream has ended. */
  void forget(long stream) {
    waiting.remove(stream);
    asked.remove(stream);
  }
}
