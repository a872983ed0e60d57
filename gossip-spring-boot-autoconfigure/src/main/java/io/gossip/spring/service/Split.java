package io.gossip.spring.service;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Divides calls among the groups of a service's instances by their {@link Shares}. Immutable.
 *
 * <p>Only the fittest groups get calls. The shares of the others go to the versions without a
 * share, or else to the remaining groups in proportion. A version with the share 0 was withdrawn on
 * purpose, so it is called only if no other one accepts connections.
 */
public final class Split<T> {

  /** The state of the best instance of a group. */
  public enum Fitness {
    /** Nothing is known against it. */
    WORKS,
    /** It does not serve calls well, or not yet, but may accept connections. */
    DOUBTFUL,
    /** It cannot be reached. */
    GONE
  }

  /**
   * The turns of one caller. They advance by the golden ratio, so each share is met within a few
   * calls, and no fixed order of requests falls into step with them. Thread-safe.
   */
  public static final class Turn {

    private static final int GOLDEN_RATIO = 0x9E3779B9;

    private final AtomicInteger point = new AtomicInteger(ThreadLocalRandom.current().nextInt());

    /** Begins at a random point, so that callers with few calls meet the shares together. */
    public Turn() {}

    int next(int bound) {
      return (int)
          ((Integer.toUnsignedLong(point.addAndGet(GOLDEN_RATIO)) * bound) >>> Integer.SIZE);
    }
  }

  private final List<T> groups = new ArrayList<>();

  /** For each group, the sum of its weight and of those before it. */
  private final int[] ends;

  /** Gives all calls to one group. */
  public Split(T only) {
    groups.add(only);
    ends = new int[] {1};
  }

  /**
   * Divides calls among groups.
   *
   * @param byName at least one, by the names of {@link Shares#groupOf}
   */
  public Split(Shares shares, Map<String, T> byName, Function<String, Fitness> fitness) {
    TreeMap<Integer, List<String>> byRank = new TreeMap<>();
    for (String name : byName.keySet()) {
      byRank
          .computeIfAbsent(
              rank(fitness.apply(name), shares.isWithdrawn(name)), any -> new ArrayList<>())
          .add(name);
    }
    List<String> fittest = byRank.firstEntry().getValue();
    int rest =
        100 - fittest.stream().mapToInt(name -> shares.percents().getOrDefault(name, 0)).sum();
    ends = new int[fittest.size()];
    int sum = 0;
    for (String name : fittest) {
      sum += shares.isWithdrawn(name) ? 1 : shares.percents().getOrDefault(name, rest);
      ends[groups.size()] = sum;
      groups.add(Objects.requireNonNull(byName.get(name)));
    }
  }

  /** Returns the group that gets the next call. */
  public T next(Turn turn) {
    int index = 0;
    if (ends.length > 1) {
      int point = turn.next(ends[ends.length - 1]);
      while (point >= ends[index]) {
        index++;
      }
    }
    return groups.get(index);
  }

  private static int rank(Fitness fitness, boolean isWithdrawn) {
    return switch (fitness) {
      case WORKS -> isWithdrawn ? 2 : 0;
      case DOUBTFUL -> isWithdrawn ? 3 : 1;
      case GONE -> isWithdrawn ? 5 : 4;
    };
  }
}
