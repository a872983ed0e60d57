package io.gossip.addon.numbers.protocol;

import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.TokenBucket;
import io.gossip.swim.kernel.BandwidthShares.Share;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.spread.Broadcasts;
import io.gossip.swim.spread.News;
import io.gossip.wire.NumberList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Gathers the reports that come to this node for a moment, and broadcasts them together. */
final class Collector {
  static final long GATHER_NANOS = 150_000_000L;
  private static final int MOST_LINES = 256;

  private record Batch(long since, Map<Long, NumberList.Line> lines) {}

  private final Kernel kernel;
  private final Broadcasts broadcasts;
  private final Map<Integer, Batch> byRound = new LinkedHashMap<>();
  private final TokenBucket batches = new TokenBucket(6, 2);

  Collector(Kernel kernel, Broadcasts broadcasts) {
    this.kernel = kernel;
    this.broadcasts = broadcasts;
  }

  static News newsOf(long now, NumberList numbers) {
    return new News(Share.DATA, then -> List.of(numbers.olderBy(then - now)));
  }

  /** Adds a report, and returns whether it is the first: then {@link #broadcast} has to follow. */
  boolean add(long now, int round, NumberList.Line line) {
    boolean isFirst = !byRound.containsKey(round) && batches.take(now, 1);
    if (isFirst) {
      byRound.put(round, new Batch(now, new LinkedHashMap<>()));
    }
    Batch batch = byRound.get(round);
    if (batch == null || batch.lines.size() == MOST_LINES) {
      kernel.stats.drop(Drop.LIMIT);
    } else {
      batch.lines.put(line.handle(), line);
    }
    return isFirst;
  }

  /** Broadcasts the reports of a round, and returns them. */
  NumberList broadcast(long now, int round) {
    Batch batch = Objects.requireNonNull(byRound.remove(round));
    List<NumberList.Line> lines = List.copyOf(batch.lines.values());
    long ageMillis = (now - batch.since) / 1_000_000;
    int fitting = (broadcasts.room() - NumberList.OVERHEAD) / NumberList.LINE_BYTES;
    for (int first = 0; first < lines.size() && broadcasts.receivers() > 0; first += fitting) {
      broadcasts.begin(
          now,
          newsOf(
              now,
              new NumberList(
                  false,
                  round,
                  ageMillis,
                  lines.subList(first, Math.min(lines.size(), first + fitting)))),
          0);
    }
    return new NumberList(false, round, ageMillis, lines);
  }
}
