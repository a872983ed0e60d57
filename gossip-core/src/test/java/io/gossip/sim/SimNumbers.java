package io.gossip.sim;

import io.gossip.addon.numbers.protocol.NumberNames;
import io.gossip.addon.numbers.protocol.NumberOutput;
import io.gossip.membership.Identity;
import io.gossip.membership.Member;
import io.gossip.wire.Limits;
import io.gossip.wire.NumberList;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * The application of a simulated process, as far as it has numbers. Its four numbers are the digits
 * of the true time in base 256, so a receiver knows how old they really are. N1: the numbers of a
 * member that still count are never replaced by older ones, and are as old as they say at least.
 */
public final class SimNumbers implements NumberOutput {
  private static final int BASE = 256;

  /** In milliseconds of the true time. */
  private record Received(long sentAt, long countsUntil) {}

  private final SimWorld world;
  private final SimNode node;
  private final Map<Identity, Received> received = new LinkedHashMap<>();

  SimNumbers(SimWorld world, SimNode node) {
    this.world = world;
    this.node = node;
  }

  /** Begins to share numbers. */
  public void begin() {
    node.put(NumberNames.KEY, "a,b,c,d");
  }

  /** Stops sharing numbers. */
  public void end() {
    node.removeKey(NumberNames.KEY);
  }

  /**
   * Returns the true age of the oldest numbers that it has of these processes; very high if it
   * lacks some.
   */
  public Duration oldestOf(List<SimNode> members) {
    long oldest = 0;
    for (SimNode member : members) {
      if (member != node) {
        Received latest = received.get(member.self().identity());
        oldest = Math.max(oldest, latest == null ? Integer.MAX_VALUE : millis() - latest.sentAt);
      }
    }
    return Duration.ofMillis(oldest);
  }

  @Override
  public List<Double> own() {
    return LongStream.iterate(millis(), rest -> rest / BASE)
        .limit(Limits.NUMBERS)
        .mapToObj(rest -> (double) (rest % BASE))
        .toList();
  }

  @Override
  public void received(Member member, NumberList.Line line, long ageNanos, long lifeNanos) {
    long sentAt = 0;
    for (int i = Limits.NUMBERS - 1; i >= 0; i--) {
      sentAt = sentAt * BASE + (long) line.value(i);
    }
    // Half of the life, as clocks drift.
    Received before =
        received.put(
            member.identity(), new Received(sentAt, millis() + (lifeNanos - ageNanos) / 2_000_000));
    if (sentAt > millis()
        || (before != null && millis() < before.countsUntil && sentAt < before.sentAt)) {
      throw new Violation(
          "N1: "
              + node
              + " gets the numbers of "
              + member.id()
              + " from "
              + sentAt
              + " ms after "
              + before);
    }
  }

  private long millis() {
    return world.now() / 1_000_000;
  }
}
