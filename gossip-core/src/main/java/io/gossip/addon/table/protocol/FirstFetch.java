package io.gossip.addon.table.protocol;

import io.gossip.swim.SwimReport.Phase;
import io.gossip.swim.extension.ExtensionHost;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.spread.Broadcasts;
import io.gossip.swim.view.Peer;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gets the table for a node that has just started. It asks until a member has answered that is not
 * new itself. If several new ones have answered, it waits for the members that its seeds are about
 * to name, and asks the oldest of all last. A node that is alone asks when a member appears.
 */
final class FirstFetch {
  private static final int MOST_ANSWERS = 8;

  /** A node that has been a member for this time has got the table by repair. */
  private static final long NEW_NANOS = 5_000_000_000L;

  private final Kernel kernel;
  private final Broadcasts broadcasts;
  private final ExtensionHost.Joins joins;
  private final TableRepair repair;
  private final TableOutput output;
  private final Set<Peer> answered = new LinkedHashSet<>();
  private @Nullable Peer asked;
  private boolean hasAskedOldest;
  private boolean isWanted;
  private boolean isAwaited;
  private long wholeFrom = Long.MAX_VALUE;

  FirstFetch(ExtensionHost host, TableRepair repair, TableOutput output) {
    this.kernel = host.kernel();
    this.broadcasts = host.broadcasts();
    this.joins = host.joins();
    this.repair = repair;
    this.output = output;
  }

  void begin() {
    isWanted = true;
    isAwaited = true;
  }

  /** It has to be called after every input. */
  void proceed(long now, Phase phase) {
    if (phase != Phase.JOINED && phase != Phase.ALONE) {
      return;
    }
    if (!isWanted) {
      wholeFrom = Math.min(wholeFrom, now + NEW_NANOS);
    } else if ((isAwaited || broadcasts.receivers() > 0)
        && repair.mayBegin(now)
        && (asked == null || !repair.isAsking(asked))) {
      askNext(now);
    }
  }

  void pageReceived(long now, Peer member, TableRepair.Result result) {
    if (isWanted && result != TableRepair.Result.NOT_DONE) {
      answered.add(member);
      if (result == TableRepair.Result.DONE_WITH_WHOLE_TABLE) {
        end(now);
      }
    }
  }

  /** Returns whether others can take the table of this node for the whole one. */
  boolean isWhole(long now) {
    return !isWanted && now >= wholeFrom;
  }

  private void askNext(long now) {
    asked =
        choices(now).min(Comparator.comparingLong(peer -> peer.member.generation())).orElse(null);
    if (asked != null) {
      repair.begin(now, asked);
    } else if (repair.isIdle() && !answered.isEmpty()) {
      if (!joins.expectMembers(now)) {
        end(now);
      }
    } else if (repair.isIdle() && isAwaited) {
      isAwaited = false;
      output.fetched(false);
    }
  }

  /** Returns the members of which the oldest is asked next. */
  private Stream<Peer> choices(long now) {
    if (answered.size() < MOST_ANSWERS) {
      return kernel.selector.pickRare(asked == null ? MOST_ANSWERS : 1, this::mayAsk).stream();
    }
    if (hasAskedOldest || joins.expectMembers(now)) {
      return Stream.empty();
    }
    hasAskedOldest = true;
    return IntStream.range(0, kernel.list.activeCount())
        .mapToObj(kernel.list::active)
        .filter(this::mayAsk);
  }

  private boolean mayAsk(Peer peer) {
    return peer != kernel.list.self()
        && !answered.contains(peer)
        && !repair.isAsking(peer)
        && output.trusts(peer.member);
  }

  private void end(long now) {
    isWanted = false;
    wholeFrom = now;
    asked = null;
    answered.clear();
    hasAskedOldest = false;
    isAwaited = false;
    output.fetched(true);
  }
}
