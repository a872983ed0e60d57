package io.gossip.swim.view;

import io.gossip.membership.Evidence;
import io.gossip.swim.view.CompactTrailEntry.Note;
import io.gossip.wire.Limits;
import io.gossip.wire.Update;
import java.util.ArrayList;
import java.util.List;

/**
 * One running suspicion: the accusations against a member, and the time at which it is to be
 * declared dead.
 *
 * <p>The timer is Lifeguard's (§III-B): it starts with the longest time, and every independent
 * accuser makes it shorter. This class also uses the evidence of the accusers. The evidence of one
 * accuser decides for all, in this order:
 *
 * <ol>
 *   <li>UNRESPONSIVE: an accuser has reached the host. So the process is paused, and accusers that
 *       found only silence are probably cut off from it. Lifeguard's formula applies, but the time
 *       is never shorter than a floor.
 *   <li>SILENT: not even the host answers. The shortest time applies.
 *   <li>UNANSWERED, REFUSED, WRONG_IDENTITY: Lifeguard's formula applies. Evidence of a crash does
 *       not shorten the timer, but is {@linkplain #crashObservers counted}: with enough of it the
 *       member is declared dead at once.
 * </ol>
 *
 * <p>When all awaited confirmations are there, a new accuser is news only if it can still change
 * something: the first one that has reached the host, and those that found a crash, until there are
 * enough to declare the member dead. A second accusation by the same member is news only if its
 * evidence is stronger than before.
 */
public final class Suspicion {
  private final int incarnation;
  private final int expected;
  private final long min;
  private final long max;
  private final long unresponsiveFloor;
  private final int crashObservers;
  private final long startedAt;
  private final List<Update.Charge> charges = new ArrayList<>(2);
  private long runsFrom;
  private boolean atMinimum;
  private boolean leftToAccusers;
  private boolean crashFoundHere;
  private boolean refusalSeenHere;
  private long postponedTo = Long.MIN_VALUE;

  /**
   * Starts a suspicion that has no accuser yet.
   *
   * @param incarnation the incarnation that is suspected
   * @param expected Lifeguard's K: the number of confirmations, after the first accuser, that
   *     shorten the suspicion to the minimum; 0 for a suspicion that has the minimum from the start
   * @param unresponsiveFloor the shortest duration while an accuser reaches the host
   * @param crashObservers the number of accusers with evidence of a crash that other members are
   *     told about: as many as are needed to declare the member dead
   */
  public Suspicion(
      long now,
      int incarnation,
      int expected,
      long min,
      long max,
      long unresponsiveFloor,
      int crashObservers) {
    this.crashObservers = crashObservers;
    this.incarnation = incarnation;
    this.expected = expected;
    this.min = min;
    this.max = Math.max(min, max);
    this.unresponsiveFloor = unresponsiveFloor;
    this.startedAt = now;
    this.runsFrom = now;
  }

  /** Adds an accusation; returns whether it is news that other members must be told. */
  public boolean accuse(Update.Charge charge) {
    long accuser = charge.accuser();
    Evidence evidence = charge.evidence();
    for (int i = 0; i < charges.size(); i++) {
      if (charges.get(i).accuser() == accuser) {
        return isStronger(evidence, charges.get(i).evidence()) && replace(i, charge);
      }
    }
    if (charges.size() <= expected && charges.size() < Limits.CHARGES) {
      return charges.add(charge);
    }
    if (!decisive(evidence)) {
      return false;
    }
    return charges.size() < Limits.CHARGES ? charges.add(charge) : replaceLastConfirmation(charge);
  }

  /**
   * Returns the accusations in the order in which they were heard; at most {@link Limits#CHARGES}.
   */
  public List<Update.Charge> charges() {
    return List.copyOf(charges);
  }

  /** Returns whether it contains exactly this accusation, signature included. */
  public boolean holds(Update.Charge charge) {
    return charges.contains(charge);
  }

  /** Returns the number of accusers that found a crash. */
  public int crashObservers() {
    int observers = 0;
    for (int i = 0; i < charges.size(); i++) {
      observers += charges.get(i).evidence().showsCrash() ? 1 : 0;
    }
    return observers;
  }

  /**
   * Records that this node itself has found a crash, even if there is no room for its accusation.
   * Returns true the first time only.
   */
  public boolean recordCrashFoundHere() {
    boolean news = !crashFoundHere;
    crashFoundHere = true;
    return news;
  }

  /** Returns whether this node has found a crash itself. */
  public boolean isFoundHere() {
    return crashFoundHere;
  }

  /**
   * Records that the member's host refused a connection of this node. A firewall may have done
   * that.
   */
  public void recordRefusalHere() {
    refusalSeenHere = true;
  }

  /**
   * Returns whether the member's host refused a connection of this node, and that did not yet count
   * as evidence of a crash.
   */
  public boolean isRefusedHere() {
    return refusalSeenHere && !crashFoundHere;
  }

  /**
   * Returns the time at which the member is to be declared dead. After a confirmation it may be in
   * the past.
   */
  public long deadline() {
    return Math.max(runsFrom + duration(), postponedTo);
  }

  /**
   * Starts the timer again, at its minimum. After a time in which this node heard no member, the
   * suspect gets this long to be heard, and at least the floor if its host was reached.
   */
  public void restartAtMinimum(long now) {
    runsFrom = now;
    atMinimum = true;
  }

  /** Returns whether no other member confirms the first accusation. */
  public boolean hasOneAccuser() {
    return charges.size() == 1;
  }

  /** Returns whether there are as many accusers as the suspicion waits for. */
  public boolean isConfirmed() {
    return charges.size() > expected;
  }

  /**
   * Returns whether this node waits once more although the time is over. It does so if only other
   * members accuse the suspect: they make the final probe first, so that not all members make it at
   * the same time. True once at most.
   */
  public boolean waitsForAccusers(long self) {
    boolean leaves = !leftToAccusers && !isAccusedBy(self);
    leftToAccusers = true;
    return leaves;
  }

  private boolean isAccusedBy(long accuser) {
    for (int i = 0; i < charges.size(); i++) {
      if (charges.get(i).accuser() == accuser) {
        return true;
      }
    }
    return false;
  }

  /**
   * Postpones the death of the member to this time at the earliest. A later time set before stays
   * valid.
   */
  public void postpone(long until) {
    postponedTo = Math.max(postponedTo, until);
  }

  public int incarnation() {
    return incarnation;
  }

  /** Returns the time at which the suspicion began; restarts of the timer do not change it. */
  public long startedAt() {
    return startedAt;
  }

  /**
   * Returns the duration of the suspicion since the last start of its timer, without postponements.
   */
  long duration() {
    return switch (timing()) {
      case HOST_REACHED -> Math.max(byAccusers(), unresponsiveFloor);
      case BY_ACCUSERS -> byAccusers();
      default -> min;
    };
  }

  /** Returns the reason for the duration. */
  Note timing() {
    if (hasEvidence(Evidence.UNRESPONSIVE)) {
      return Note.HOST_REACHED;
    } else if (hasEvidence(Evidence.SILENT)) {
      return Note.HOST_SILENT;
    } else if (atMinimum) {
      return Note.AFTER_ISOLATION;
    }
    return expected <= 0 ? Note.TOO_FEW_TO_CONFIRM : Note.BY_ACCUSERS;
  }

  /** Returns the number of accusers, as far as they are remembered. */
  int accusers() {
    return charges.size();
  }

  /** Returns the number of accusers that shorten the suspicion to its minimum. */
  int accusersForMinimum() {
    return expected + 1;
  }

  private long byAccusers() {
    if (atMinimum || expected <= 0) {
      return min;
    }
    int confirmations = Math.max(0, charges.size() - 1);
    double share = Math.log(confirmations + 1.0) / Math.log(expected + 1.0);
    return Math.max(min, max - Math.round(share * (max - min)));
  }

  private boolean decisive(Evidence evidence) {
    return evidence.showsCrash()
        ? crashObservers() < crashObservers
        : evidence == Evidence.UNRESPONSIVE && !hasEvidence(Evidence.UNRESPONSIVE);
  }

  private boolean hasEvidence(Evidence evidence) {
    return firstWith(evidence) >= 0;
  }

  private int firstWith(Evidence evidence) {
    for (int i = 0; i < charges.size(); i++) {
      if (charges.get(i).evidence() == evidence) {
        return i;
      }
    }
    return -1;
  }

  /**
   * Returns whether the first evidence is stronger. The enum constants are ordered by strength, but
   * all evidence of a crash counts the same.
   */
  private static boolean isStronger(Evidence evidence, Evidence than) {
    return evidence.compareTo(than) > 0 && !than.showsCrash();
  }

  private boolean replace(int index, Update.Charge charge) {
    charges.set(index, charge);
    return true;
  }

  /**
   * Replaces the last accusation that only confirms. Accusations that found a crash stay, and so
   * does the first one that reached the host.
   */
  private boolean replaceLastConfirmation(Update.Charge charge) {
    int reached = firstWith(Evidence.UNRESPONSIVE);
    for (int i = charges.size() - 1; i >= 0; i--) {
      if (!charges.get(i).evidence().showsCrash() && i != reached) {
        return replace(i, charge);
      }
    }
    return false;
  }
}
