package io.gossip.addon.messages.protocol.stream;

import io.gossip.message.MissedMessages;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reports messages of which this node has heard, but for which it cannot ask: their publisher is
 * unknown or gone, or no stream brings them. If they arrive later, they are still delivered.
 */
final class UnreachableMessages {

  /** The 5 s in which membership may learn of the publisher, or a stream may open. */
  private static final int PATIENCE_TICKS = 25;

  private static final class Lack {
    long had;
    long reported;
    int ticks;
  }

  private final MessageLogs logs;
  private final StreamOutput output;
  private final Map<Long, Lack> byPublisher = new LinkedHashMap<>();

  UnreachableMessages(MessageLogs logs, StreamOutput output) {
    this.logs = logs;
    this.output = output;
  }

  void tick(StreamView view, Collection<Sources> offered) {
    Map<Long, Long> lastHeardOf = new LinkedHashMap<>();
    for (StreamMember other : view.others().values()) {
      if (other.undelivered() > 0) {
        lastHeardOf.put(other.handle(), other.undelivered());
      }
    }
    for (Sources sources : offered) {
      if (logs.find(sources.publisher) != null) {
        if (!view.isActive(sources.publisher)) {
          lastHeardOf.put(sources.publisher, sources.promised());
        }
      } else if (!view.refused().contains(sources.publisher)) {
        long last =
            sources.all().stream().mapToLong(source -> source.offer().last()).max().orElse(0);
        if (sources.tooEarly(last - 1) == null) {
          lastHeardOf.put(sources.publisher, last);
        }
      }
    }
    byPublisher.keySet().retainAll(lastHeardOf.keySet());
    offered.stream()
        .filter(Sources::isArriving)
        .forEach(each -> lastHeardOf.remove(each.publisher));
    lastHeardOf.forEach((publisher, last) -> check(publisher, view.others().get(publisher), last));
  }

  private void check(long publisher, @Nullable StreamMember known, long last) {
    MessageLog log = logs.find(publisher);
    long has = log == null ? 0 : log.last();
    Lack lack = byPublisher.computeIfAbsent(publisher, key -> new Lack());
    long settled = Math.max(has, lack.reported);
    lack.ticks = last <= settled || has > lack.had ? 0 : lack.ticks + 1;
    lack.had = has;
    if (lack.ticks >= PATIENCE_TICKS) {
      lack.reported = last;
      lack.ticks = 0;
      output.missed(
          known == null
              ? new MissedMessages(MissedMessages.Reason.PUBLISHER_GONE, null, last - settled)
              : new MissedMessages(
                  known.isActive()
                      ? MissedMessages.Reason.AWAY
                      : MissedMessages.Reason.PUBLISHER_GONE,
                  known.member().id(),
                  last - settled));
    }
  }
}
