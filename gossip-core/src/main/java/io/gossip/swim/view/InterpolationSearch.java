package io.gossip.swim.view;

/**
 * A search in unsigned numbers that ascend and are spread evenly. The position of a number is
 * estimated from its value and found close by.
 */
abstract class InterpolationSearch {

  private static final int FIRST_STEP = 8;

  abstract int size();

  /**
   * Returns whether the number at a position, which is below the size, is lower than {@code
   * number}.
   */
  abstract boolean isLower(int place, long number);

  /**
   * Returns how many numbers are lower.
   *
   * @param guess the estimated position, from 0 to the size
   */
  final int place(long number, int guess) {
    int low; // all numbers before this position are lower
    int high; // the numbers from this position on are not lower
    int step = FIRST_STEP;
    if (guess < size() && isLower(guess, number)) {
      low = guess + 1;
      high = guess + step;
      while (high < size() && isLower(high, number)) {
        low = high + 1;
        step *= 2;
        high += step;
      }
      high = Math.min(high, size());
    } else {
      high = guess;
      low = guess - step;
      while (low >= 0 && !isLower(low, number)) {
        high = low;
        step *= 2;
        low -= step;
      }
      low = Math.max(low + 1, 0);
    }
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (isLower(middle, number)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
