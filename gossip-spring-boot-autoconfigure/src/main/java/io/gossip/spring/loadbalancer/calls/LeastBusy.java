package io.gossip.spring.loadbalancer.calls;

import io.gossip.membership.Identity;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;

/**
 * The choice of the less busy of two random instances, by (calls under way + 1) × recent answer
 * time. Thread-safe.
 *
 * <p>The first instance has the turn, and loses it only if the second is clearly better. So
 * instances that are about equal share the calls evenly, or by their weights. Between instances
 * with the same mix of quick and long calls, or with streams that begin about equally fast, the
 * calls under way decide alone if they differ.
 */
public final class LeastBusy {

  /** The factor by which an instance must be better to take the turn of another. */
  static final double MARGIN = 1.5;

  private final AnnouncedLoad load;
  private final IntUnaryOperator random;

  /**
   * Creates the choice.
   *
   * @param random returns a number from 0 to below its argument
   */
  public LeastBusy(AnnouncedLoad load, IntUnaryOperator random) {
    this.load = load;
    this.random = random;
  }

  /**
   * Returns the instance to call.
   *
   * @param instances at least one; an object that is listed n times has the weight n
   */
  public <T> T choose(ServiceCalls service, List<T> instances, Function<T, Identity> identity) {
    T first = instances.get(random.applyAsInt(instances.size()));
    int weight = weight(instances, first);
    if (weight == instances.size()) {
      return first;
    }
    T second = other(instances, first, random.applyAsInt(instances.size() - weight));
    double weightRatio = (double) weight / weight(instances, second);
    return keepsTurn(service, identity.apply(first), identity.apply(second), weightRatio)
        ? first
        : second;
  }

  @SuppressWarnings("ReferenceEquality") // a weight repeats the same object
  private static <T> int weight(List<T> instances, T instance) {
    int count = 0;
    for (T each : instances) {
      count += each == instance ? 1 : 0;
    }
    return count;
  }

  @SuppressWarnings("ReferenceEquality") // a weight repeats the same object
  private static <T> T other(List<T> instances, T except, int index) {
    int passed = 0;
    for (T each : instances) {
      if (each != except && passed++ == index) {
        return each;
      }
    }
    return except; // the owner of the list has shortened it meanwhile
  }

  private boolean keepsTurn(
      ServiceCalls service, Identity firstId, Identity secondId, double weightRatio) {
    double firstLoad = load.of(firstId);
    double secondLoad = load.of(secondId);
    long now = service.now();
    synchronized (service) {
      InstanceCalls inTurn = service.instance(now, firstId);
      if (inTurn.quarantine.isOn()) {
        return true; // its failures would lose it each trial
      }
      Busyness first = inTurn.busyness;
      InstanceCalls rival = service.instance(now, secondId);
      Busyness second = rival.busyness;
      // An instance that answers errors has no streams, which must not attract calls.
      boolean bothServe = hasServedLastCall(inTurn) && hasServedLastCall(rival);
      int firstBodies = bothServe ? inTurn.openBodies.count(now) : 0;
      int secondBodies = bothServe ? rival.openBodies.count(now) : 0;
      double firstCost = first.underWay(now) + firstBodies + 1;
      // Calls count in proportion to the weight, but a greater weight alone wins no further turns.
      double secondCost =
          (second.underWay(now) + secondBodies) * weightRatio + Math.max(1, weightRatio);
      firstCost *= first.wasCalledLately(now) ? 1 : loadFactor(firstLoad, secondLoad);
      secondCost *= second.wasCalledLately(now) ? 1 : loadFactor(secondLoad, firstLoad);
      boolean differByACall = Math.abs(firstCost - secondCost) >= Math.max(1, weightRatio);
      boolean streamAlike =
          Math.min(firstBodies, secondBodies) > 1
              && Math.abs(first.answerNanos(now) - second.answerNanos(now))
                  < InstanceCalls.BRIEF_NANOS;
      if (differByACall && (streamAlike || first.spread.hasSameMixAs(second.spread))) {
        return firstCost < secondCost || first.loseTurn(now, 0);
      }
      firstCost *= first.answerNanos(now);
      secondCost *= second.answerNanos(now);
      return firstCost <= MARGIN * secondCost
          || first.loseTurn(now, MARGIN * secondCost / firstCost);
    }
  }

  private static boolean hasServedLastCall(InstanceCalls instance) {
    return instance.failures.inARow == 0 && instance.rejections.inARow == 0;
  }

  /** Returns a load relative to the mean of both, from 0.5 to 2; 1 if they cannot be compared. */
  private static double loadFactor(double own, double other) {
    double factor = 2 * own / (own + other);
    return own >= 0 && other >= 0 && Double.isFinite(factor) ? Math.max(0.5, factor) : 1;
  }
}
