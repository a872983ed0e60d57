package io.gossip.applications;

import java.util.List;
import java.util.SplittableRandom;

/**
 * The share and the lane of a {@link FleetPlan}.
 *
 * @param percent the share of version 2, which the first instance has; 0 if it has no share
 * @param hasLane whether a further instance serves the lane of some calls
 */
record FleetRouting(int percent, boolean hasLane) {

  static final FleetRouting NONE = new FleetRouting(0, false);

  /** The percents differ from those of equal turns among two or three instances. */
  static FleetRouting draw(SplittableRandom random, int instances) {
    int percent = FleetPlan.anyOf(random, List.of(0, 0, 20, 70));
    return FleetPrograms.isReleased()
        ? NONE
        : new FleetRouting(instances > 1 ? percent : 0, instances > 0 && random.nextInt(3) == 0);
  }

  /** Returns the arguments of the instance with this index. */
  List<String> arguments(int index) {
    return List.of("--gossip.instance.version=" + (index == 1 ? 2 : 1));
  }
}
