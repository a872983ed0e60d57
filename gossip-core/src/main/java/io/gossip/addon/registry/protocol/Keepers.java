package io.gossip.addon.registry.protocol;

import io.gossip.membership.MemberStatus;
import io.gossip.membership.NodeId;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The members that take renewals. The three oldest of them time the leases. */
public final class Keepers {
  /** A keeper has this key in its state. */
  public static final String KEY = "gossip.leases";

  /** Its value while there are leases, for which a new member should wait. */
  public static final String SOME = "1";

  public static final String NONE = "0";

  private static final int TIMERS = 3;
  private static final int SILENT_PERIODS = 3;

  private final Kernel kernel;
  private final LeaseLinks links;
  private final long silenceNanos;

  /**
   * When the keepers that may run beyond a cut were last seen alive. The view forgets them sooner.
   */
  private final Map<NodeId, Long> lastAlive = new LinkedHashMap<>();

  private List<Peer> timers = List.of();
  private long lastLoss = Long.MIN_VALUE;

  Keepers(Kernel kernel, LeaseLinks links) {
    this.kernel = kernel;
    this.links = links;
    this.silenceNanos = SILENT_PERIODS * kernel.config.probeInterval().toNanos();
  }

  static boolean isKeeper(Peer member) {
    return member.member.state().containsKey(KEY);
  }

  /** Reads the view. A lost keeper is remembered for {@code memory} seconds. */
  void look(long now, long second, int memory) {
    List<Peer> alive =
        kernel.list.all().stream()
            .filter(each -> each.status() == MemberStatus.ALIVE && isKeeper(each))
            .toList();
    timers =
        alive.stream()
            .sorted(
                Comparator.comparingLong((Peer each) -> each.member.generation())
                    .thenComparingLong(each -> each.handle))
            .limit(TIMERS)
            .toList();
    alive.forEach(each -> lastAlive.put(each.member.id(), second));
    lastAlive.values().removeIf(at -> second - at > memory);
    // A node that reaches few members or none is slow to suspect the others.
    if (lastAlive.size() > 1 && (links.areMostFailing() || hearsNobody(now))) {
      lastLoss = second;
    }
    for (NodeId id : List.copyOf(lastAlive.keySet())) {
      Peer keeper = kernel.list.find(id);
      if (keeper == null
          || keeper.status() == MemberStatus.SUSPECT
          || keeper.status() == MemberStatus.DEAD) {
        lastLoss = second;
      }
      if (keeper != null && (keeper.status() == MemberStatus.LEFT || hasCrashed(keeper))) {
        lastAlive.remove(id);
      }
    }
  }

  List<Peer> timers() {
    return timers;
  }

  /** Returns whether renewals after this second may have gone to a keeper that is lost. */
  boolean hasLostOneSince(long second) {
    return lastLoss >= second;
  }

  private boolean hearsNobody(long now) {
    return kernel.list.all().stream()
        .allMatch(each -> each == kernel.list.self() || each.lastHeard() < now - silenceNanos);
  }

  private static boolean hasCrashed(Peer keeper) {
    return keeper.status() == MemberStatus.DEAD
        && keeper.charges().stream().anyMatch(each -> each.evidence().showsCrash());
  }
}
