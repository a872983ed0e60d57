package io.gossip.applications;

import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;

/**
 * How a fleet is deployed.
 *
 * @param seed the member that is the seed, if there is one
 * @param drainSeconds the {@code drain-delay} of the instances; 0 for the default
 * @param answering the members that answer Eureka's clients, DNS and Prometheus
 */
record FleetSetup(
    Seeding seeding, int seed, boolean hasFixedIds, int drainSeconds, Set<Integer> answering) {

  enum Seeding {
    ONE,
    /** One member, and an address at which no application runs. */
    ONE_AND_ABSENT,
    /** The first and the last member. */
    TWO,
    /** Each host that ever has an instance, as with a headless Service. */
    EVERY_HOST,
    TABLE,
    /** The table, in a database that is silent during the first start. */
    STALLED_TABLE;

    boolean hasTable() {
      return this == TABLE || this == STALLED_TABLE;
    }
  }

  static final FleetSetup TWO_SEEDS = new FleetSetup(Seeding.TWO, 0, false, 0, Set.of());

  private static final Seeding[] SEEDINGS = {
    Seeding.ONE,
    Seeding.ONE,
    Seeding.ONE,
    Seeding.ONE_AND_ABSENT,
    Seeding.ONE_AND_ABSENT,
    Seeding.TWO,
    Seeding.EVERY_HOST,
    Seeding.EVERY_HOST,
    Seeding.TABLE,
    Seeding.STALLED_TABLE
  };

  @SuppressWarnings("DistinctVarargsChecker") // two draws make a later seed more likely
  static FleetSetup draw(SplittableRandom random, int members) {
    Seeding seeding =
        members == 1 && random.nextBoolean()
            ? Seeding.ONE_AND_ABSENT
            : SEEDINGS[random.nextInt(SEEDINGS.length)];
    Set<Integer> answering = new TreeSet<>();
    if (members == 1 || random.nextBoolean()) {
      answering.add(0);
      answering.add(random.nextInt(members));
    }
    return new FleetSetup(
        seeding,
        /* seed= */ Math.max(random.nextInt(members), random.nextInt(members)),
        /* hasFixedIds= */ random.nextInt(seeding == Seeding.EVERY_HOST ? 3 : 6) < 2,
        /* drainSeconds= */ random.nextInt(3) == 0 ? 4 : 0,
        answering);
  }

  FleetSetup withoutAnswering() {
    return new FleetSetup(seeding, seed, hasFixedIds, drainSeconds, Set.of());
  }

  /** Returns whether new members need a process on the first host of this one. */
  boolean needsHostOf(int member, int members) {
    return switch (seeding) {
      case ONE, ONE_AND_ABSENT -> member == seed;
      case TWO -> member == 0 || member == members - 1;
      case EVERY_HOST, TABLE, STALLED_TABLE -> false;
    };
  }
}
