package io.gossip.sim.experiment;

import java.util.Arrays;
import java.util.Locale;

/** Measured times, and their percentiles. */
final class Percentiles {
  private double[] seconds = new double[16];
  private int count;

  void add(double value) {
    if (count == seconds.length) {
      seconds = Arrays.copyOf(seconds, 2 * count);
    }
    seconds[count++] = value;
  }

  void addAll(Percentiles others) {
    for (int i = 0; i < others.count; i++) {
      add(others.seconds[i]);
    }
  }

  int count() {
    return count;
  }

  double mean() {
    return Arrays.stream(seconds, 0, count).average().orElse(Double.NaN);
  }

  /**
   * Returns the smallest value that {@code percent} of the values do not exceed; NaN if there are
   * no values.
   */
  double at(double percent) {
    if (count == 0) {
      return Double.NaN;
    }
    double[] sorted = Arrays.copyOf(seconds, count);
    Arrays.sort(sorted);
    return sorted[Math.max(0, (int) Math.ceil(percent / 100 * count) - 1)];
  }

  /** Returns the median, the 99th and the 99.9th percentile, as the papers give them. */
  @Override
  public String toString() {
    return count == 0
        ? "–"
        : String.format(Locale.ROOT, "%.2f / %.2f / %.2f", at(50), at(99), at(99.9));
  }
}
