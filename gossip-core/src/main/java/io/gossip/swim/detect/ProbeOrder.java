package io.gossip.swim.detect;

import java.util.Arrays;
import java.util.function.LongPredicate;
import java.util.random.RandomGenerator;

/**
 * The order in which members are probed: each once per round, in a new random order (SWIM §4.3).
 *
 * <p>So every other member probes a dead member within two rounds at the latest. A random choice
 * each time would set no limit.
 */
final class ProbeOrder {
  // A round takes members from the end of the first part of the array. The members in handles[0,
  // left) are still to be probed in this round, the last of them next. Those in handles[left, size)
  // have been probed, and their order has no meaning. So a probe moves nothing, and a new member
  // needs one swap.
  private final RandomGenerator random;
  private long[] handles = new long[8];
  private int size;
  private int left;

  ProbeOrder(RandomGenerator random) {
    this.random = random;
  }

  /**
   * Adds a member, which must not be in the order yet, at a random position. It is probed in this
   * round, or in the next one if the position is among the members that have been probed.
   */
  void add(long handle) {
    if (size == handles.length) {
      handles = Arrays.copyOf(handles, size + size / 4 + 1);
    }
    int place = random.nextInt(size + 1);
    if (place > left) {
      handles[size] = handle;
    } else {
      handles[size] = handles[left];
      handles[left] = handles[place]; // the order is random, so this one may come next
      handles[place] = handle;
      left++;
    }
    size++;
  }

  /** Removes a member, if it is there. The order of the others does not change. */
  void remove(long handle) {
    int index = indexOf(handle);
    if (index < 0) {
      return;
    }
    if (index < left) {
      System.arraycopy(handles, index + 1, handles, index, left - index - 1);
      left--;
      index = left;
    }
    size--;
    handles[index] = handles[size];
  }

  /**
   * Returns the next eligible member, or 0 if there is none. A member that is not eligible is
   * skipped in this round.
   */
  long next(LongPredicate eligible) {
    long found = restOfRound(eligible);
    if (found == 0) {
      shuffle();
      left = size;
      found = restOfRound(eligible);
    }
    return found;
  }

  private long restOfRound(LongPredicate eligible) {
    while (left > 0) {
      left--;
      if (eligible.test(handles[left])) {
        return handles[left];
      }
    }
    return 0;
  }

  /** Shuffles all members (Fisher–Yates). */
  private void shuffle() {
    for (int i = size - 1; i > 0; i--) {
      int j = random.nextInt(i + 1);
      long swapped = handles[i];
      handles[i] = handles[j];
      handles[j] = swapped;
    }
  }

  private int indexOf(long handle) {
    for (int i = 0; i < size; i++) {
      if (handles[i] == handle) {
        return i;
      }
    }
    return -1;
  }
}
