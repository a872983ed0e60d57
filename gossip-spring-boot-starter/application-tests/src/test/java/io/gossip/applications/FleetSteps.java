package io.gossip.applications;

import io.gossip.applications.FleetFaults.Event;
import io.gossip.applications.FleetFaults.Kind;
import io.gossip.applications.FleetPlan.Step;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/** Draws the events of a {@link FleetPlan}. */
final class FleetSteps {

  /** Those that are listed several times are drawn more often. */
  private static final List<Kind> KINDS =
      List.of(
          Kind.DEPLOYMENT,
          Kind.DEPLOYMENT,
          Kind.DEPLOYMENT,
          Kind.OVERLAP,
          Kind.OVERLAP,
          Kind.OVERLAP,
          Kind.JOINT_DEPLOYMENT,
          Kind.JOINT_DEPLOYMENT,
          Kind.NEW_KEY,
          Kind.STALL,
          Kind.KILL,
          Kind.KILL,
          Kind.REMOVAL,
          Kind.REBOOT,
          Kind.REBOOT,
          Kind.TAKEOVER,
          Kind.REUSE_IN_PAUSE,
          Kind.REUSE_IN_CUT,
          Kind.PAUSE,
          Kind.CABLE,
          Kind.CABLE);

  /** No event begins after the planned ones have taken this many seconds. */
  private static final int SECONDS = 40;

  private static final int MOST_EVENTS = 3;

  /** Members have opened their watch links again after this many calm seconds. */
  private static final int LONG_CALM = 20;

  private final SplittableRandom random;
  private final int instances;
  private final FleetSetup setup;
  private final boolean hasJob;
  private final List<Step> steps = new ArrayList<>();

  /** The members whose hosts another service or environment has taken. */
  private final Set<Integer> takenOver = new HashSet<>();

  private FleetSteps(SplittableRandom random, int instances, FleetSetup setup, boolean hasJob) {
    this.random = random;
    this.instances = instances;
    this.setup = setup;
    this.hasJob = hasJob;
  }

  static List<Step> draw(SplittableRandom random, int instances, FleetSetup setup, boolean hasJob) {
    FleetSteps drawn = new FleetSteps(random, instances, setup, hasJob);
    while (drawn.hasRoom()) {
      drawn.addStep();
    }
    return drawn.steps;
  }

  private boolean hasRoom() {
    int seconds =
        steps.stream().mapToInt(step -> step.event().seconds() + step.calmSeconds()).sum();
    return seconds < SECONDS && steps.size() < MOST_EVENTS && !has(Kind.REMOVAL);
  }

  private void addStep() {
    boolean isRolling = !steps.isEmpty() && last().event().kind() == Kind.DEPLOYMENT;
    Kind kind =
        isRolling && random.nextBoolean() ? Kind.DEPLOYMENT : FleetPlan.anyOf(random, KINDS);
    boolean mayBeCaller = instances == 0 || !kind.endsProcess() || random.nextInt(6) == 0;
    int member = random.nextInt(mayBeCaller ? 0 : 1, instances + 1);
    if (!isPossible(kind, member)) {
      return;
    }
    if (kind.leavesHostToOther()) {
      takenOver.add(member);
    } else if (kind == Kind.REMOVAL && !steps.isEmpty()) {
      steps.set(steps.size() - 1, new Step(last().event(), LONG_CALM));
    }
    Event event = new Event(kind, member, drawSeconds(kind));
    steps.add(new Step(event, random.nextInt(3) > 0 ? random.nextInt(1, 8) : LONG_CALM));
  }

  private boolean isPossible(Kind kind, int member) {
    boolean isInstance = member > 0 && !takenOver.contains(member);
    return switch (kind) {
      case TAKEOVER -> isInstance && instances > 1 && takenOver.isEmpty();
      case REUSE_IN_PAUSE, REUSE_IN_CUT ->
          isPossible(Kind.TAKEOVER, member) && !setup.needsHostOf(member, instances + 1);
      case REMOVAL -> isInstance;
      case OVERLAP -> isInstance && !setup.needsHostOf(member, instances + 1);
      case JOINT_DEPLOYMENT -> isInstance && hasJob && instances < 3 && !has(kind);
      case STALL -> setup.seeding().hasTable();
      default -> true;
    };
  }

  private int drawSeconds(Kind kind) {
    return switch (kind) {
      case CABLE -> random.nextInt(2, random.nextBoolean() ? 20 : 41);
      case PAUSE, STALL -> random.nextInt(2, 20);
      case REBOOT, TAKEOVER -> random.nextInt(random.nextBoolean() ? 3 : 31);
      case OVERLAP, JOINT_DEPLOYMENT, NEW_KEY -> random.nextInt(2, 6);
      default -> random.nextInt(3);
    };
  }

  private boolean has(Kind kind) {
    return steps.stream().anyMatch(step -> step.event().kind() == kind);
  }

  private Step last() {
    return steps.get(steps.size() - 1);
  }
}
