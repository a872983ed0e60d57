package io.gossip.spring.loadbalancer;

import java.math.BigInteger;
import java.util.AbstractList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.stream.LongStream;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Each instance as often as its weight says, spread evenly over the list. Spring Cloud's list has
 * all turns of a light instance at its beginning, which overloads that instance in waves.
 * Immutable.
 */
public final class RepeatedByWeight extends AbstractList<ServiceInstance> implements RandomAccess {

  private static final int MOST_TURNS = 1 << 30;

  final List<ServiceInstance> instances;

  /** The turns of all instances before each one, and of all. */
  private final long[] before;

  RepeatedByWeight(List<ServiceInstance> instances) {
    this.instances = List.copyOf(instances);
    long[] weights = instances.stream().mapToLong(RepeatedByWeight::weightOf).toArray();
    long divisor =
        LongStream.of(weights)
            .mapToObj(BigInteger::valueOf)
            .reduce(BigInteger.ZERO, BigInteger::gcd)
            .longValue();
    long unit = Math.max(divisor, LongStream.of(weights).sum() / MOST_TURNS + 1);
    before = new long[weights.length + 1];
    for (int i = 0; i < weights.length; i++) {
      before[i + 1] = before[i] + Math.max(1, weights[i] / unit);
    }
  }

  /** Returns the instances themselves if all have the same weight. */
  static List<ServiceInstance> ifUnequal(List<ServiceInstance> instances) {
    for (int i = 1; i < instances.size(); i++) {
      if (weightOf(instances.get(i)) != weightOf(instances.get(i - 1))) {
        return new RepeatedByWeight(instances);
      }
    }
    return instances;
  }

  /** Returns the instances of any list without the repetitions that this class has added. */
  static List<ServiceInstance> once(List<ServiceInstance> list) {
    return list instanceof RepeatedByWeight weighted ? weighted.instances : list;
  }

  /** Halves the instances again and again. Two halves share their turns as evenly as possible. */
  @Override
  public ServiceInstance get(int index) {
    long turn = Objects.checkIndex(index, size());
    int from = 0;
    int to = instances.size();
    while (to - from > 1) {
      int middle = (from + to) / 2;
      long ofBoth = before[to] - before[from];
      long ofFirst = before[middle] - before[from];
      long hadByFirst = turn * ofFirst / ofBoth;
      if ((turn + 1) * ofFirst / ofBoth > hadByFirst) {
        turn = hadByFirst;
        to = middle;
      } else {
        turn -= hadByFirst;
        from = middle;
      }
    }
    return instances.get(from);
  }

  @Override
  public int size() {
    return (int) before[instances.size()];
  }

  /** As in Spring Cloud, a weight that is missing or wrong counts as 1. */
  public static int weightOf(ServiceInstance instance) {
    Map<String, String> metadata = instance.getMetadata();
    try {
      return metadata == null
          ? 1
          : Math.max(1, Integer.parseInt(metadata.getOrDefault("weight", "1")));
    } catch (NumberFormatException e) {
      return 1;
    }
  }
}
