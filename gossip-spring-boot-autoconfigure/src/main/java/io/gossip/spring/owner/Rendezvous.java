package io.gossip.spring.owner;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Orders instances for each key by weighted rendezvous hashing. Each instance draws a waiting time
 * from its name and the key, and the shortest wins. An instance that comes or goes does not change
 * the order of the others. Immutable.
 *
 * <p>All releases must give the same order. docs/how-to/KEY-OWNERS.md specifies it.
 */
final class Rendezvous<T> {

  private static final Comparator<Candidate> NEWEST_FIRST_IN_EACH_PLACE =
      Comparator.comparing(Candidate::name)
          .thenComparing(Candidate::address)
          .thenComparing(Candidate::generation, Comparator.reverseOrder());

  /** Far more than rounding can change a time by. */
  private static final double MARGIN = 1.000_001;

  private final List<T> instances = new ArrayList<>();
  private final long[] names;
  private final long[] addresses;
  private final double[] weights;

  Rendezvous(List<T> all, Function<T, Candidate> describe) {
    List<Map.Entry<Candidate, T>> sorted =
        all.stream()
            .map(each -> Map.entry(describe.apply(each), each))
            .sorted(Map.Entry.comparingByKey(NEWEST_FIRST_IN_EACH_PLACE))
            .toList();
    List<Candidate> kept = new ArrayList<>();
    for (Map.Entry<Candidate, T> each : sorted) {
      if (kept.isEmpty() || !each.getKey().hasPlaceOf(kept.get(kept.size() - 1))) {
        kept.add(each.getKey());
        instances.add(each.getValue());
      }
    }
    names = kept.stream().mapToLong(each -> hash(each.name())).toArray();
    addresses = kept.stream().mapToLong(each -> hash(each.address())).toArray();
    weights = kept.stream().mapToDouble(Candidate::weight).toArray();
  }

  /** Returns up to this many instances, the owner of the key first. */
  List<T> first(String key, int count) {
    int wanted = Math.min(count, names.length);
    if (wanted == 0) {
      return List.of();
    }
    long keyHash = hash(key);
    int winner = wanted == 1 ? clearWinner(keyHash) : -1;
    return winner < 0 ? inOrder(keyHash, wanted) : List.of(instances.get(winner));
  }

  /**
   * Returns the owner if that needs no logarithm, and otherwise -1. The value of -ln(x) lies
   * between 1 - x and (1 - x) / x, which are close for the best of many instances.
   */
  private int clearWinner(long keyHash) {
    int best = 0;
    double least = Double.POSITIVE_INFINITY;
    double second = Double.POSITIVE_INFINITY;
    for (int i = 0; i < names.length; i++) {
      double rest = 1 - draw(keyHash, names[i]);
      if (rest > second * weights[i]) {
        continue; // spares the division
      }
      double bound = rest / weights[i];
      second = Math.max(least, bound);
      if (bound < least) {
        least = bound;
        best = i;
      }
    }
    return least / draw(keyHash, names[best]) * MARGIN < second ? best : -1;
  }

  private List<T> inOrder(long keyHash, int wanted) {
    int[] best = new int[wanted + 1]; // the last place is for the one that drops out
    double[] times = new double[wanted + 1];
    Arrays.fill(times, Double.POSITIVE_INFINITY);
    double limit = Double.POSITIVE_INFINITY;
    for (int i = 0; i < names.length; i++) {
      double drawn = draw(keyHash, names[i]);
      if (1 - drawn > limit * weights[i]) {
        continue; // -ln(x) is at least 1 - x, so most instances lose without a logarithm
      }
      double time = -StrictMath.log(drawn) / weights[i];
      int place = wanted;
      while (place > 0
          && (time < times[place - 1]
              || (time == times[place - 1] && winsTie(keyHash, i, best[place - 1])))) {
        times[place] = times[place - 1];
        best[place] = best[place - 1];
        place--;
      }
      times[place] = time;
      best[place] = i;
      limit = times[wanted - 1] * MARGIN;
    }
    List<T> found = new ArrayList<>(wanted);
    for (int place = 0; place < wanted; place++) {
      found.add(instances.get(best[place]));
    }
    return Collections.unmodifiableList(found);
  }

  /** Instances with one name and weight always tie, and so share the keys of that name. */
  private boolean winsTie(long key, int one, int other) {
    return draw(key, addresses[one]) > draw(key, addresses[other]);
  }

  /** Returns a number between 0 and 1, and never one of these. */
  private static double draw(long key, long instance) {
    return ((double) (mix(key + instance) >>> 12) + 0.5) * 0x1p-52;
  }

  /** FNV-1a, mixed because its last bytes reach only few bits. */
  private static long hash(String text) {
    long hash = 0xcbf29ce484222325L;
    for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
      hash = (hash ^ (each & 0xff)) * 0x100000001b3L;
    }
    return mix(hash);
  }

  /** The last step of SplitMix64. */
  private static long mix(long value) {
    long once = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
    long twice = (once ^ (once >>> 27)) * 0x94d049bb133111ebL;
    return twice ^ (twice >>> 31);
  }
}
