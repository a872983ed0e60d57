package io.gossip.swim.sync;

import io.gossip.membership.MemberStatus;
import io.gossip.swim.join.Introductions;
import io.gossip.swim.members.EngineContext;
import io.gossip.swim.members.MembershipList;
import io.gossip.swim.members.Peer;
import io.gossip.swim.members.Timers;
import io.gossip.swim.probe.Prober;
import io.gossip.swim.transmit.Outbox;
import io.gossip.wire.ProbeMessage.Ping;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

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

  /** For so many rounds, members that have just come are not expected to know the departed ones. */
  private static final int ROUNDS_AS_NEWCOMER = 15;

  private final long interval;
  private final MembershipList list;
  private final Prober prober;
  private final Introductions introductions;
  private final LeaveQueries leaveQueries;
  private final Outbox outbox;
  private final Timers timers;
  private final RandomGenerator random;

  /** The addresses tried in the last round. Answers of new processes count only from these. */
  private final Set<InetSocketAddress> tried = new LinkedHashSet<>();

  /** The number of members that were alive in each of the last rounds in which some were not. */
  private final Deque<Integer> aliveCounts = new ArrayDeque<>();

  private boolean isInHurry;

  public Reconnecting(
      EngineContext context,
      Prober prober,
      Introductions introductions,
      LeaveQueries leaveQueries,
      Outbox outbox) {
    this.interval = context.config().reconnectInterval().toNanos();
    this.list = context.list();
    this.prober = prober;
    this.introductions = introductions;
    this.leaveQueries = leaveQueries;
    this.outbox = outbox;
    this.timers = context.timers();
    this.random = context.random();
  }

  public void arm(long now) {
    timers.whileStaying(
        now + interval / 2 + random.nextLong(interval),
        then -> {
          tick(then);
          leaveQueries.ask(then);
        });
  }

  void tick(long now) {
    tried.clear();
    List<Peer> departed = new ArrayList<>(list.departedByAddress());
    double share = (double) departed.size() / countSearchers(!departed.isEmpty());
    int count = (int) share + (random.nextDouble() < share - (int) share ? 1 : 0);
    trySome(now, departed, count);
    arm(now);
  }

  /** Returns the number of members that share the search. Those that return know nothing of it. */
  private int countSearchers(boolean haveSomeDeparted) {
    int suspects = list.zones().suspects();
    if (!haveSomeDeparted && suspects == 0) {
      aliveCounts.clear();
      return list.activeCount();
    }
    if (aliveCounts.size() == ROUNDS_AS_NEWCOMER) {
      aliveCounts.removeFirst();
    }
    aliveCounts.add(Math.max(1, list.activeCount() - suspects));
    return Collections.min(aliveCounts);
  }

  /**
   * Tries as many addresses as one round allows, before a leave. It waits for nobody to join by
   * itself.
   */
  public void tryAll(long now) {
    isInHurry = true;
    tried.clear();
    List<Peer> departed = new ArrayList<>(list.departedByAddress());
    trySome(now, departed, departed.size());
  }

  private void trySome(long now, List<Peer> departed, int count) {
    for (int i = 0; i < count && !departed.isEmpty() && tried.size() < MAX_PER_TICK; i++) {
      Peer next = departed.remove(random.nextInt(departed.size()));
      if (list.activeAt(next.address()) == null) {
        tried.add(next.address());
        ask(now, next);
      }
    }
  }

  private void ask(long now, Peer departed) {
    if (departed.status() == MemberStatus.DEAD) {
      prober.probeAgain(now, departed);
    } else {
      outbox.sendBare(now, departed.address(), new Ping(random.nextLong(), departed.handle));
    }
  }

  /** Handles an answer of a new process, which has this handle, at the address of a member. */
  public void newProcessAnswered(long now, InetSocketAddress from, long sender) {

    if (tried.remove(from)) {
      timers.whileStaying(
          now + (isInHurry ? 1 : JOINING_NANOS),
          then -> introductions.foundNewProcess(then, from, sender));
    }
  }
}
