package io.gossip.swim.explain;

import io.gossip.membership.Evidence;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Problem;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;
import io.gossip.swim.view.Suspicion;
import io.gossip.wire.Update;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Notices that many members went silent at the same time, as they do when the network is cut. It
 * needs no zones. Members whose host answers are not silent: they have crashed or are paused.
 */
final class SilentMembers {
  private static final int AT_LEAST = 2;

  /** One of this many members must be silent. */
  private static final int ONE_IN = 4;

  /** Protocol periods within which members count as silent at the same time. */
  private static final int PERIODS = 30;

  private final Kernel kernel;
  private final long period;
  private Map<Peer, Long> silentSince = new LinkedHashMap<>();

  /** When the first member of the present cut went silent; {@link Peer#NEVER} without a cut. */
  private long cutSince = Peer.NEVER;

  /** The largest number of members that the present cut has had. */
  private int largest;

  SilentMembers(Kernel kernel) {
    this.kernel = kernel;
    this.period = kernel.config.probeInterval().toNanos();
  }

  /**
   * Returns the cut; {@code null} if there is none. It lasts until most members are back or gone.
   */
  @Nullable Problem check(long now) {
    if (silentSince.isEmpty()
        && kernel.list.zones().suspects() == 0
        && kernel.list.departedCount() == 0) {
      return null;
    }
    Map<Peer, Long> silent = new LinkedHashMap<>();
    for (Peer peer : kernel.list.all()) {
      if (isSilent(now, peer)) {
        silent.put(peer, silentSince.getOrDefault(peer, now));
      }
    }
    silentSince = silent;

    boolean isKnown = cutSince != Peer.NEVER;
    Map<Peer, Long> cut = new LinkedHashMap<>(silent);
    long from = isKnown ? cutSince : now - PERIODS * period;
    cut.values().removeIf(since -> since < from || since > from + PERIODS * period);
    long members =
        kernel.list.activeCount() + cut.keySet().stream().filter(peer -> !peer.isActive()).count();
    List<String> zones = kernel.list.zones().unreachable();
    largest = isKnown ? Math.max(largest, cut.size()) : cut.size();
    boolean areMany =
        !zones.isEmpty() || (long) ONE_IN * cut.size() >= (isKnown ? largest : members);
    if (cut.size() < AT_LEAST || !areMany) {
      cutSince = Peer.NEVER;
      return null;
    }
    cutSince = isKnown ? cutSince : Collections.min(cut.values());
    long seconds = Duration.ofNanos(Collections.max(cut.values()) - cutSince).toSeconds() + 1;
    return new Problem(
        Problem.Kind.NETWORK_CUT,
        kernel.list.self().member.id(),
        "At least "
            + cut.size()
            + " of "
            + members
            + " members went silent within "
            + seconds
            + " s ("
            + Names.of(cut.keySet())
            + "): "
            + switch (zones.size()) {
              case 0 -> "the network may be partitioned";
              case 1 -> "zone " + Names.first(zones) + " is unreachable";
              default -> "zones " + Names.first(zones) + " are unreachable";
            },
        "Restore the network to their hosts, and they return by themselves. If the hosts are gone"
            + " for good, this ends after gossip.swim.dead-retention");
  }

  private boolean isSilent(long now, Peer peer) {
    MemberStatus status = peer.status();
    if (status == MemberStatus.ALIVE
        || status == MemberStatus.LEFT
        || peer.lastHeard() > now - 2 * period) {
      return false;
    }
    if (status == MemberStatus.DEAD && kernel.list.activeAt(peer.address()) != null) {
      return false; // another member has taken its place
    }
    Suspicion running = peer.suspicion();
    List<Update.Charge> charges = running == null ? peer.charges() : running.charges();
    if (charges.isEmpty()) { // suspected with its zone, or accused without evidence
      return silentSince.containsKey(peer) || (status == MemberStatus.SUSPECT && running == null);
    }
    return charges.stream()
        .map(Update.Charge::evidence)
        .noneMatch(found -> found.showsCrash() || found == Evidence.UNRESPONSIVE);
  }
}
