package io.gossip.swim.spread;

import io.gossip.membership.MemberStatus;
import io.gossip.swim.detect.Prober;
import io.gossip.swim.join.Introductions;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;
import io.gossip.wire.ProbeMessage.Ping;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Tries the addresses of departed members again. The whole cluster together tries each address
 * about once per reconnect interval (Serf's reconnect). A member that was declared dead but is
 * alive learns that it has to refute. If a new process runs at the address and can show that it
 * belongs to this cluster, this node joins it. So neither a healed partition nor a restarted member
 * needs an operator or a seed.
 */
public final class Reconnecting {

  private static final int MAX_PER_TICK = 16;

  /** The time in which a new process can join by itself. */
  private static final long JOINING_NANOS = 1_000_000_000L;

  /**
   * For this many rounds, members that have just come are not expected to know the departed ones.
   */
  private static final int ROUNDS_AS_NEWCOMER = 15;

  private final long interval;
  private final Kernel kernel;
  private final Prober prober;
  private final Introductions introductions;
  private final LeaveQueries leaveQueries;

  /** The addresses tried in the last round. Answers of new processes count only from these. */
  private final Set<InetSocketAddress> tried = new LinkedHashSet<>();

  /** The number of members that were alive in each of the last rounds in which some were not. */
  private final Deque<Integer> aliveCounts = new ArrayDeque<>();

  private boolean isInHurry;

  public Reconnecting(
      Kernel kernel, Prober prober, Introductions introductions, LeaveQueries leaveQueries) {
    this.kernel = kernel;
    this.interval = kernel.config.reconnectInterval().toNanos();
    this.prober = prober;
    this.introductions = introductions;
    this.leaveQueries = leaveQueries;
  }

  public void arm(long now) {
    kernel.timers.whileStaying(
        now + interval / 2 + kernel.random.nextLong(interval),
        then -> {
          tick(then);
          leaveQueries.ask(then);
        });
  }

  void tick(long now) {
    tried.clear();
    List<Peer> departed = new ArrayList<>(kernel.list.departedByAddress());
    double share = (double) departed.size() / countSearchers(!departed.isEmpty());
    int count = (int) share + (kernel.random.nextDouble() < share - (int) share ? 1 : 0);
    trySome(now, departed, count);
    arm(now);
  }

  /** Returns the number of members that share the search. Those that return know nothing of it. */
  private int countSearchers(boolean haveSomeDeparted) {
    int suspects = kernel.list.zones().suspects();
    if (!haveSomeDeparted && suspects == 0) {
      aliveCounts.clear();
      return kernel.list.activeCount();
    }
    if (aliveCounts.size() == ROUNDS_AS_NEWCOMER) {
      aliveCounts.removeFirst();
    }
    aliveCounts.add(Math.max(1, kernel.list.activeCount() - suspects));
    return Collections.min(aliveCounts);
  }

  /**
   * Tries as many addresses as one round allows, before a leave. It waits for nobody to join by
   * itself.
   */
  public void tryAll(long now) {
    isInHurry = true;
    tried.clear();
    List<Peer> departed = new ArrayList<>(kernel.list.departedByAddress());
    trySome(now, departed, departed.size());
  }

  private void trySome(long now, List<Peer> departed, int count) {
    for (int i = 0; i < count && !departed.isEmpty() && tried.size() < MAX_PER_TICK; i++) {
      Peer next = departed.remove(kernel.random.nextInt(departed.size()));
      if (kernel.list.activeAt(next.address()) == null) {
        tried.add(next.address());
        ask(now, next);
      }
    }
  }

  private void ask(long now, Peer departed) {
    if (departed.status() == MemberStatus.DEAD) {
      prober.probeAgain(now, departed);
    } else {
      kernel.outbox.sendBare(
          now, departed.address(), new Ping(kernel.random.nextLong(), departed.handle));
    }
  }

  /** Handles an answer of a new process, which has this handle, at the address of a member. */
  public void newProcessAnswered(long now, InetSocketAddress from, long sender) {

    if (tried.remove(from)) {
      kernel.timers.whileStaying(
          now + (isInHurry ? 1 : JOINING_NANOS),
          then -> introductions.foundNewProcess(then, from, sender));
    }
  }
}
