package io.gossip.swim.detect;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.MembershipEvent;
import io.gossip.swim.SwimReport.Phase;
import io.gossip.swim.SwimStats.Counter;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;
import io.gossip.wire.Update;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * This node as a member: what it says about itself, and how it answers what others say about it.
 * Only this node raises its incarnation and its generation.
 */
public final class LocalMember {

  /**
   * The new generations that one process may take. More count as a conflict: two processes with the
   * same id may be taking new ones in turns.
   */
  static final int MAX_RENEWALS = 5;

  private static final long FUTURE_MILLIS = Duration.ofDays(365).toMillis();

  /**
   * A new generation is chosen at random from this many, so that two processes do not take the
   * same.
   */
  private static final int RENEWAL_SPREAD = 1 << 16;

  /**
   * If two processes have the same incarnation, each raises it by a random number up to this, so
   * that they do not stay equal.
   */
  private static final int TIE_SPREAD = 64;

  /**
   * The least time between two new generations that are caused by what others say about this node.
   */
  private static final long RENEWAL_PAUSE_NANOS = 1_000_000_000L;

  private final Kernel kernel;
  private final Sampling sampling;
  private long startMillis;
  private long startedAt;
  private boolean refusedAsFuture;
  private int renewals;
  private long renewedAt = Long.MIN_VALUE / 2;
  private Phase phase = Phase.ALONE;
  private @Nullable InetSocketAddress otherProcess;

  public LocalMember(Kernel kernel, Sampling sampling) {
    this.kernel = kernel;
    this.sampling = sampling;
    this.startMillis = kernel.list.self().member.generation();
  }

  /** Notes that the inputs begin. The generation is the time of the wall clock now. */
  public void start(long now) {
    startedAt = now;
  }

  public Phase phase() {
    return phase;
  }

  public void enter(Phase next) {
    phase = next;
  }

  /** Returns whether this node leaves or has left. */
  public boolean isLeaving() {
    return phase == Phase.LEAVING || phase == Phase.LEFT;
  }

  /** Returns whether this node takes no part, because another process has its id. */
  public boolean isInConflict() {
    return phase == Phase.CONFLICT;
  }

  /** Notes that a member refused this node because its clock is more than a year ahead. */
  public void refusedAsFuture() {
    refusedAsFuture = true;
  }

  /** Returns whether all other members would refuse this node until its clock is corrected. */
  public boolean isRefusedAsFuture() {
    return refusedAsFuture && kernel.list.activeCount() == 1;
  }

  /** Returns whether a generation is more than a year ahead of this node's clock. */
  public boolean isFuture(long now, long generation) {
    return generation - wallMillis(now) > FUTURE_MILLIS;
  }

  /**
   * Handles an accusation of this node in this incarnation. It refutes with a higher one (SWIM
   * §4.2).
   */
  void accused(long now, int incarnation) {
    Peer self = kernel.list.self();
    if (isLeaving()
        || isInConflict()
        || Integer.compareUnsigned(incarnation, self.incarnation()) < 0) {
      return;
    }
    kernel.health.add(1);
    refute(now, incarnation);
  }

  /**
   * Refutes the statement that this node is dead if it comes without a named accuser. Such a
   * statement is no reason for this node to doubt itself.
   */
  void refuteUnnamedAccuser(long now) {
    if (!isLeaving() && !isInConflict()) {
      refute(now, kernel.list.self().incarnation());
    }
  }

  /** Returns the address of the process that has this node's id; {@code null} if none has. */
  public @Nullable InetSocketAddress otherProcess() {
    return isInConflict() ? otherProcess : null;
  }

  /** Spreads this node's record again, because another member has an old one. */
  void spreadRecordAgain() {
    if (!isLeaving() && !isInConflict()) {
      kernel.rumors.add(kernel.list.self().alive(), false);
    }
  }

  /**
   * Handles a record with this node's own id.
   *
   * @return whether the record is of a newer process at another address. The caller then has to
   *     find out whether that process is alive
   */
  boolean heardOwnRecord(long now, Update.Alive update) {
    Peer self = kernel.list.self();
    if (isLeaving() || isInConflict()) {
      return false;
    }
    long generation = self.member.generation();
    if (update.generation() < generation) {
      kernel.rumors.add(self.alive(), false);
    } else if (update.generation() > generation) {
      if (!update.address().equals(self.address())) {
        return true;
      }
      renewWithoutConflict(now, update.generation());
    } else {
      ownGenerationReceived(now, update);
    }
    return false;
  }

  /**
   * Handles a record of this node's own generation. Only this process raises the incarnation of its
   * generation. If a process at another address does so too, it has started with the same id in the
   * same millisecond. Of the two, the one with the lower incarnation takes a new generation. Both
   * raise their incarnations as if they had moved, so that others ask for the record and its
   * address.
   */
  private void ownGenerationReceived(long now, Update.Alive update) {
    Peer self = kernel.list.self();
    int order = Integer.compareUnsigned(update.incarnation(), self.incarnation());
    boolean elsewhere = !update.address().equals(self.address());
    if (order > 0 && elsewhere) {
      renewWithoutConflict(now, update.generation());
    } else if (order > 0) {
      refute(now, update.incarnation());
    } else if (order == 0 && elsewhere) {
      refute(now, update.incarnation() + Peer.MOVE - 1 + kernel.random.nextInt(TIE_SPREAD));
    }
  }

  /**
   * Handles the statement that this node has left. That is final for its generation, so a new one
   * begins.
   */
  void reportedAsLeft(long now) {
    if (!isLeaving() && !isInConflict()) {
      renewWithoutConflict(now, kernel.list.self().member.generation());
    }
  }

  /**
   * Takes a new generation above {@code generation}. Too many of them are a conflict with the
   * process at {@code other}.
   */
  public void renew(long now, long generation, InetSocketAddress other) {
    if (generation < kernel.list.self().member.generation()) {
      return; // has a newer generation already
    }
    if (++renewals > MAX_RENEWALS) {
      conflict(other);
      return;
    }
    beginGeneration(
        now, Math.max(generation + 1 + kernel.random.nextInt(RENEWAL_SPREAD), wallMillis(now)));
  }

  /**
   * Takes a new generation above {@code generation}, where no other process has the id. What others
   * say about this node cannot be refuted in its present generation. However often this happens, it
   * is no conflict. It happens at most once in a second, because members that believe the statement
   * repeat it.
   */
  public void renewWithoutConflict(long now, long generation) {
    if (now - renewedAt >= RENEWAL_PAUSE_NANOS) {
      renewedAt = now;
      long highest = Math.max(generation, kernel.list.self().member.generation());
      beginGeneration(now, Math.max(highest + 1, wallMillis(now)));
    }
  }

  private void beginGeneration(long now, long renewed) {
    refusedAsFuture = false;
    Peer former = kernel.list.self();
    Member member = former.member;
    Member record =
        new Member(
            member.id(),
            renewed,
            0,
            MemberStatus.ALIVE,
            member.address(),
            member.zone(),
            member.protocol(),
            member.stateVersion(),
            member.state());
    long handle = record.identity().handle();
    Peer peer =
        new Peer(record, handle, kernel.signatures.sign(handle, kernel.ownState.state()), now);
    kernel.signatures.sign(peer);
    kernel.rumors.remove(former.handle);
    kernel.list.renewSelf(now, peer);
    announce();
  }

  /**
   * Handles a live process with the same id: this node takes no part from now on. A leave goes on.
   */
  public void conflict(InetSocketAddress other) {
    if (!isLeaving() && !isInConflict()) {
      phase = Phase.CONFLICT;
      otherProcess = other;
      kernel.events.add(new MembershipEvent.Conflict(kernel.list.self().member, other));
    }
  }

  /** Lets this node take part again with a newer generation, because the other process is gone. */
  void resume(long now, long generation) {
    phase = Phase.ALONE;
    renewals = 1; // counts this one
    long highest = Math.max(generation, kernel.list.self().member.generation());
    beginGeneration(
        now, Math.max(highest + 1 + kernel.random.nextInt(RENEWAL_SPREAD), wallMillis(now)));
  }

  /**
   * Handles a change of the wall clock: it shows another time than expected from the start. If it
   * was wrong by more than a year and no other member has accepted this node, the present
   * generation means nothing to them, and a new one begins.
   *
   * @return whether a new generation has begun
   */
  public boolean clockSet(long now, long millis) {
    long ahead = millis - wallMillis(now);
    startMillis += ahead;
    boolean taken = kernel.list.activeCount() > 1;
    if (Math.abs(ahead) <= FUTURE_MILLIS || taken || isLeaving() || isInConflict()) {
      return false;
    }
    beginGeneration(now, millis);
    return true;
  }

  /** Tells all members about this node: its record and, if it has any, its state. */
  void announce() {
    Peer self = kernel.list.self();
    kernel.rumors.add(self.alive(), true);
    self.spreadState(kernel.rumors, 1);
  }

  /**
   * Changes this node's state and tells all members.
   *
   * @throws IllegalArgumentException if a limit would be exceeded
   */
  public void write(long now, Map<String, @Nullable String> changes) {
    if (!kernel.ownState.write(now, changes)) {
      return;
    }
    Peer self = kernel.list.self();
    Member former = self.member;
    long formerHash = kernel.list.viewHash();
    kernel.list.replaceState(
        now, self, kernel.signatures.sign(self.handle, kernel.ownState.state()));
    kernel.events.add(new MembershipEvent.Updated(self.member, former));
    self.spreadState(kernel.rumors, 1);
    kernel.convergence.changed(now, formerHash);
    sampling.begin(now);
  }

  /** Begins to leave: this node's record has status LEFT from now on. */
  public void leave(long now) {
    Peer self = kernel.list.self();
    phase = Phase.LEAVING;
    kernel.list.replace(now, self, self.member.with(MemberStatus.LEFT));
    kernel.signatures.signLeft(self);
    kernel.rumors.remove(self.handle);
    kernel.rumors.add(self.left(), false); // Leaving broadcasts it
  }

  /** Forgets deletions that all members have had time to learn. */
  public void purge(long now, long graceNanos) {
    if (kernel.ownState.purge(now, graceNanos)) {
      Peer self = kernel.list.self();
      self.state = kernel.signatures.sign(self.handle, kernel.ownState.state());
    }
  }

  /** Announces a new address of this process in a higher incarnation. It stays the same member. */
  public void moved(long now, InetSocketAddress address) {
    Peer self = kernel.list.self();
    Member before = self.member;
    if (isLeaving() || before.address().equals(address)) {
      return;
    }
    kernel.list.replace(now, self, before.at(address));
    int last = before.incarnation() + Peer.MOVE - 1;
    raise(now, Integer.compareUnsigned(last, before.incarnation()) > 0 ? last : -1);
    kernel.events.add(new MembershipEvent.Updated(kernel.list.self().member, before));
  }

  private void refute(long now, int incarnation) {
    Peer self = kernel.list.self();
    int highest =
        Integer.compareUnsigned(incarnation, self.incarnation()) > 0
            ? incarnation
            : self.incarnation();
    kernel.stats.add(Counter.REFUTATIONS);
    raise(now, highest);
  }

  /** Begins the next incarnation, or the next generation if there is no incarnation left. */
  private void raise(long now, int highest) {
    Peer self = kernel.list.self();
    if (Integer.compareUnsigned(highest, -2) >= 0) {
      renewWithoutConflict(now, self.member.generation());
      return;
    }
    kernel.list.replace(now, self, self.member.with(MemberStatus.ALIVE, highest + 1));
    kernel.signatures.sign(self);
    kernel.rumors.add(self.alive(), true);
  }

  /** Returns the time of the wall clock, as expected from the start. */
  public long wallMillis(long now) {
    return startMillis + (now - startedAt) / 1_000_000;
  }
}
