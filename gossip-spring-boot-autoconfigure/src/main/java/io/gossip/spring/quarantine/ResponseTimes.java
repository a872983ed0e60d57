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

/**
 * Measures how long members usually take to answer calls, and finds those that have left a call
 * waiting for much longer. A host that is gone and a process that is stopped send nothing at all;
 * here a caller notices this before its call times out. Thread-safe.
 *
 * <p>The measured time is that from the first call to a member after its last answer until its next
 * answer. A member is overdue when this time exceeds twice the longest recent one plus a minimum,
 * within limits. The longest recent time shrinks by a quarter with each faster answer, because the
 * first calls to a member that has just started take long. A cancelled call says nothing, and a
 * call that never ends is forgotten with the next answer.
 */
public final class ResponseTimes {

  /** Maximum number of remembered members. Beyond it, the one that was called first is dropped. */
  static final int MAX_MEMBERS = 1024;

  /** Limit for a member that has not answered yet, in multiples of the shortest limit. */
  static final int AT_FIRST = 3;

  /** Longest limit, in multiples of the shortest. */
  static final int AT_MOST = 30;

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

    boolean answered;

    /** The longest recent time. */
    long longest;
  }

  private final long least;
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
   */
  public ResponseTimes(Duration least) {
    this(least, System::nanoTime);
  }

  ResponseTimes(Duration least, LongSupplier nanoTime) {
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
    if (answers.waiting.size() < MAX_CALLS) {
      answers.waiting.add(new Call(call, now));
    }
    if (answers.waiting.size() == 1) {
      updateNextDue(now + limit(answers));
    }
    return anyWaiting && nextDue - now <= 0 ? overdue(now) : List.of();
  }

  /** Records that a member answered a call, whatever the answer was. */
  public synchronized void recordAnswer(Identity member) {
    Answers answers = known.get(member);
    if (answers == null || answers.waiting.isEmpty()) {
      return;
    }
    // Limited, so that one very late answer does not hide that the next ones are late.
    long took = Math.min(nanoTime.getAsLong() - answers.waiting.element().since, limit(answers));
    answers.longest = Math.max(took, answers.longest - answers.longest / 4);
    answers.answered = true;
    answers.waiting.clear();
    answers.reported = false;
  }

  /** Records that the caller no longer waits for this call. */
  @SuppressWarnings("ReferenceEquality") // different calls may be equal
  public synchronized void recordCancellation(Identity member, Object call) {
    Answers answers = known.get(member);
    if (answers != null && answers.waiting.removeIf(each -> each.token == call)) {
      answers.reported &= !answers.waiting.isEmpty();
    }
  }

  /** Returns how long a call to this member may wait before it is overdue. */
  public synchronized Duration limit(Identity member) {
    return Duration.ofNanos(limit(known.getOrDefault(member, new Answers())));
  }

  private Answers add(Identity member) {
    if (known.size() >= MAX_MEMBERS) {
      known.remove(known.keySet().iterator().next());
    }
    Answers answers = new Answers();
    known.put(member, answers);
    return answers;
  }

  private long limit(Answers answers) {
    if (!answers.answered) {
      return AT_FIRST * least;
    }
    return Math.min(2 * answers.longest + least, AT_MOST * least);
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
      long due = answers.waiting.element().since + limit(answers);
      if (due - now <= 0) {
        answers.reported = true;
        overdue.add(each.getKey());
      } else {
        updateNextDue(due);
      }
    }
    return overdue;
  }
}
