package io.gossip.samples.chaos;

import java.util.Arrays;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/** The rate of writes in the whole cluster, the type of the keys, and which rows are written. */
enum CacheLoad {
  LONG_5(5),
  RECORD_5(5),
  UUID_50(50),
  HOT_50(50),
  LONG_500(500),
  HOT_500(500);

  static final int READS_PER_SECOND = 3_000;
  private static final double[] ZIPF_SUMS = zipfSums();

  record ItemKey(String shop, long id) {}

  final int writesPerSecond;

  CacheLoad(int writesPerSecond) {
    this.writesPerSecond = writesPerSecond;
  }

  Object key(int row) {
    return switch (this) {
      case RECORD_5 -> new ItemKey("main", row);
      case UUID_50 -> new UUID(row * 0x9E3779B97F4A7C15L, row);
      default -> Long.valueOf(row);
    };
  }

  /** Returns a row by Zipf's law, with the exponent 1. */
  static int rowToRead() {
    double point = ThreadLocalRandom.current().nextDouble(ZIPF_SUMS[ItemTable.ROWS - 1]);
    int index = Arrays.binarySearch(ZIPF_SUMS, point);
    return index >= 0 ? index : -index - 1;
  }

  int rowToWrite() {
    return isHot() ? rowToRead() : ThreadLocalRandom.current().nextInt(ItemTable.ROWS);
  }

  String title() {
    String type = this == RECORD_5 ? "record" : key(0).getClass().getSimpleName();
    return writesPerSecond + ", " + type + (isHot() ? ", hot rows" : "");
  }

  private boolean isHot() {
    return this == HOT_50 || this == HOT_500;
  }

  private static double[] zipfSums() {
    double[] sums =
        IntStream.rangeClosed(1, ItemTable.ROWS).mapToDouble(rank -> 1.0 / rank).toArray();
    Arrays.parallelPrefix(sums, Double::sum);
    return sums;
  }
}
