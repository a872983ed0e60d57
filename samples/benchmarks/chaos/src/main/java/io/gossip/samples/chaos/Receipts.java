package io.gossip.samples.chaos;

import java.util.List;

/**
 * What one listener has got of one publisher's messages, which are numbered from 1. A gap counts as
 * reported only if a missed event comes later than the last message before the gap.
 */
final class Receipts {

  /**
   * The state at one time.
   *
   * @param last the highest number that has arrived
   * @param complete the number up to which all messages have arrived
   * @param missing how many messages have not arrived
   * @param silent how many of these have no missed event
   * @param disordered how many came twice, or after a later one
   */
  record Summary(long last, long complete, long missing, long silent, long disordered) {

    static Summary parse(List<String> words) {
      long[] values = words.stream().mapToLong(Long::parseLong).toArray();
      return new Summary(values[0], values[1], values[2], values[3], values[4]);
    }

    List<Long> words() {
      return List.of(last, complete, missing, silent, disordered);
    }
  }

  private long last;
  private long complete;
  private long missing;
  private long silent;
  private long disordered;
  private boolean toldSinceLast;

  synchronized void message(long number) {
    if (number <= last) {
      disordered++;
      return;
    }
    long gap = number - last - 1;
    missing += gap;
    if (!toldSinceLast) {
      silent += gap;
    }
    if (missing == 0) {
      complete = number;
    }
    last = number;
    toldSinceLast = false;
  }

  synchronized void missed() {
    silent = 0;
    toldSinceLast = true;
  }

  synchronized Summary summary(long published) {
    long tail = Math.max(0, published - last);
    return new Summary(
        last, complete, missing + tail, silent + (toldSinceLast ? 0 : tail), disordered);
  }
}
