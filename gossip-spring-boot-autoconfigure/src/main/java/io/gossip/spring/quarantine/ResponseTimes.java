package io.gossip.spring.quarantine;

import io.gossip.membership.Identity;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long members usually take to answer calls, and finds those that have left a call
 * waiting for much longer. A host that is gone and a process that is stopped send nothing at all;
 * here a caller notices this before its call times out. Thread-safe.
 *
 * <p>It is an accrual detector: φ is −log₁₀ of the probability that all calls since the member's
 * last answer still wait, given its {@link AnswerDistribution}. If one call in a hundred is slow,
 * one slow call gives φ = 2, and four in a row give 8. A cancelled call says nothing, and a call
 * that never ends is forgotten with the next answer.
 */
public final class ResponseTimes {

  /** Maximum number of remembered members. Beyond it, the one that was called first is dropped. */
  static final int MAX_MEMBERS = 1024;

  /** Greatest value of φ. */
  public static final int MAX_PHI = 100;

  /** How often φ of a silent member is computed within the least waiting time, at most. */
  private static final int CHECKS = 10;

  /**
   * Maximum number of waiting calls that are recorded for a member. Further ones are later than
   * these, and not needed.
   */
  private static final int MAX_CALLS = 64;

  /** A waiting call, identified by its own object. */
  private record Call(Object token, long since) {}

  private static final class Answers {
    /** The calls since the last answer, the first one first; empty if no call waits. */
    final ArrayDeque<Call> waiting = new ArrayDeque<>();

    /** Whether the member has been reported as overdue since its last answer. */
    boolean reported;

    /** When to compute φ next, if calls wait. */
    long checkAt;

    final AnswerDistribution distribution;

    Answers(long assumedNanos) {
      distribution = new AnswerDistribution(assumedNanos);
    }
  }

  private final long least;
  private final double threshold;
  private final LongSupplier nanoTime;
  private final LinkedHashMap<Identity, Answers> known = new LinkedHashMap<>();

  /**
   * The earliest time at which a member can be overdue; valid only if {@link #anyWaiting} is set.
   */
  private long nextDue;

  private boolean anyWaiting;

  /**
   * Creates the measurement without any member.
   *
   * @param least how long a call may always wait, even if answers are usually fast
   * @param threshold the value of φ at which a member is overdue
   */
  public ResponseTimes(Duration least, double threshold, LongSupplier nanoTime) {
    this.threshold = threshold;
    this.least = least.toNanos();
    this.nanoTime = nanoTime;
  }

  /**
   * Records the start of a call that is never cancelled, as {@link #recordCall(Identity, Object)}
   * does.
   */
  public List<Identity> recordCall(Identity member) {
    return recordCall(member, new Object());
  }

  /**
   * Records the start of a call to a member.
   *
   * @param call an object that stands for the call until it ends
   * @return the members that are now overdue, each only once until it answers
   */
  public synchronized List<Identity> recordCall(Identity member, Object call) {
    long now = nanoTime.getAsLong();
    Answers answers = known.get(member);
    if (answers == null) {
      answers = add(member);
    }
    int count = answers.waiting.size();
    // Half of the room is kept for calls that add to φ.
    if (count < MAX_CALLS / 2
        || (count < MAX_CALLS && areApart(answers.waiting.getLast().since, now))) {
      answers.waiting.add(new Call(call, now));
    }
    if (answers.waiting.size() == 1) {
      answers.checkAt = now + least;
      updateNextDue(answers.checkAt);
    }
    return anyWaiting && nextDue - now <= 0 ? overdue(now) : List.of();
  }

  /** Records an answer to a call whose start is not known: the first waiting call is assumed. */
  public synchronized void recordAnswer(Identity member) {
    Answers answers = known.get(member);
    if (answers != null && !answers.waiting.isEmpty()) {
      recordAnswer(member, answers.waiting.element().since);
    }
  }

  /** Records that a member answered the call that began at this time, whatever the answer was. */
  public synchronized void recordAnswer(Identity member, long since) {
    Answers answers = known.get(member);
    if (answers != null) {
      answers.distribution.add(nanoTime.getAsLong(), since);
      answers.waiting.clear();
      answers.reported = false;
    }
  }

  /** Records that the caller no longer waits for this call. */
  @SuppressWarnings("ReferenceEquality") // different calls may be equal
  public synchronized void recordCancellation(Identity member, Object call) {
    Answers answers = known.get(member);
    if (answers != null && answers.waiting.removeIf(each -> each.token == call)) {
      answers.reported &= !answers.waiting.isEmpty();
    }
  }

  /** Returns how long the first call since the member's last answer has waited. */
  public synchronized Duration silence(Identity member) {
    Answers answers = known.get(member);
    return answers == null || answers.waiting.isEmpty()
        ? Duration.ZERO
        : Duration.ofNanos(nanoTime.getAsLong() - answers.waiting.element().since);
  }

  /** Returns φ of a member; {@code null} if no call to it is recorded. */
  public synchronized @Nullable Double phi(Identity member) {
    Answers answers = known.get(member);
    return answers == null ? null : phi(nanoTime.getAsLong(), answers);
  }

  private double phi(long now, Answers answers) {
    double phi = 0;
    long counted = Long.MAX_VALUE;
    for (Call call : answers.waiting) {
      long waited = now - call.since;
      if (waited >= least && areApart(waited, counted)) {
        phi += answers.distribution.phi(waited);
        counted = waited;
      }
    }
    return Math.min(phi, MAX_PHI);
  }

  /** Calls that begin together are often slow for the same reason, so they count as one. */
  private boolean areApart(long earlier, long later) {
    return later - earlier >= least / 2;
  }

  private Answers add(Identity member) {
    if (known.size() >= MAX_MEMBERS) {
      known.remove(known.keySet().iterator().next());
    }
    Answers answers = new Answers(least);
    known.put(member, answers);
    return answers;
  }

  private void updateNextDue(long due) {
    if (!anyWaiting || due - nextDue < 0) {
      nextDue = due;
    }
    anyWaiting = true;
  }

  private List<Identity> overdue(long now) {
    List<Identity> overdue = new ArrayList<>();
    anyWaiting = false;
    Iterator<Map.Entry<Identity, Answers>> all = known.entrySet().iterator();
    while (all.hasNext()) {
      Map.Entry<Identity, Answers> each = all.next();
      Answers answers = each.getValue();
      if (answers.waiting.isEmpty() || answers.reported) {
        continue;
      }
      if (answers.checkAt - now <= 0) {
        answers.reported = phi(now, answers) >= threshold;
        long step = Math.max(1, least / CHECKS);
        answers.checkAt = now + step - (now - answers.waiting.element().since) % step;
      }
      if (answers.reported) {
        overdue.add(each.getKey());
      } else {
        updateNextDue(answers.checkAt);
      }
    }
    return overdue;
  }
}
