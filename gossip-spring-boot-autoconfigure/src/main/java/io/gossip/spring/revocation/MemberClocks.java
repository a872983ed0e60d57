package io.gossip.spring.revocation;

import io.gossip.membership.Member;
import io.gossip.membership.NodeId;
import io.gossip.revocation.Revocation;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The least time that the clocks of other members show. The generation of a member is the time of
 * its start, and its clock has gone on since this node first saw it. Thread-safe.
 */
final class MemberClocks {

  private record Start(NodeId id, long generation) {}

  private record Reading(NodeId id, Instant time) {}

  private final Clock clock;
  private final LongSupplier nanos;
  private Map<Start, Long> firstSeen = Map.of();

  MemberClocks(Clock clock, LongSupplier nanos) {
    this.clock = clock;
    this.nanos = nanos;
  }

  /** Notes the present members, and forgets the others. */
  synchronized void observe(NodeId self, Collection<Member> members) {
    Long now = nanos.getAsLong();
    Map<Start, Long> present = new HashMap<>();
    for (Member member : members) {
      if (!member.id().equals(self)) {
        Start start = new Start(member.id(), member.generation());
        present.put(start, firstSeen.getOrDefault(start, now));
      }
    }
    firstSeen = present;
  }

  /** Returns at which members a revocation has ended already; {@code null} if none is known. */
  synchronized @Nullable String whyEnded(Revocation revocation) {
    long now = nanos.getAsLong();
    List<Reading> beyond =
        firstSeen.entrySet().stream()
            .map(each ->
                new Reading(
                    each.getKey().id(),
                    Instant.ofEpochMilli(each.getKey().generation())
                        .plusNanos(now - each.getValue())))
            .filter(reading -> reading.time.isAfter(revocation.until()))
            .sorted(Comparator.comparing(Reading::time).reversed())
            .toList();
    if (beyond.isEmpty() || !revocation.until().isAfter(clock.instant())) {
      return null;
    }
    return "The revocation of "
        + revocation.subject()
        + " has no effect at "
        + beyond.size()
        + " or more members: it ends at "
        + revocation.until()
        + ", and the clock of "
        + beyond.get(0).id
        + " shows at least "
        + beyond.get(0).time.truncatedTo(ChronoUnit.SECONDS)
        + ", while the clock of this member shows "
        + clock.instant().truncatedTo(ChronoUnit.SECONDS)
        + ". Synchronize the clocks and revoke again, or give a later end";
  }
}
