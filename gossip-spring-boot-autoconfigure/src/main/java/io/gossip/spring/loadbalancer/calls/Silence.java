package io.gossip.spring.loadbalancer.calls;

import io.gossip.membership.Identity;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Lets the instance of a service pass its turns that has just fallen silent. A quarantine takes
 * tenths of a second, in which a busy caller would send dozens of calls to a process that has
 * stopped. This is no verdict, and the next answer ends it.
 *
 * <p>It concerns only the instance that has been silent longest, so the others never get more than
 * one instance's share. Guarded by its service, except for {@link #concerns}.
 */
final class Silence {

  /** The calls that one instance has got since its last answer. */
  static final class Calls {
    private int count;
    private long firstAt;
    private long lastAt;

    /** The answers of the service at the first call, plus the turns that have passed since. */
    private long answersUsed;
  }

  private static final int LEAST_CALLS = 3;

  private final CallRules rules;
  private final RecentTime usual;
  private long answers;
  private volatile @Nullable InstanceCalls silent;

  Silence(CallRules rules, RecentTime usual) {
    this.rules = rules;
    this.usual = usual;
  }

  void callBegan(long now, InstanceCalls instance) {
    Calls calls = instance.unanswered;
    if (calls.count == 0) {
      calls.firstAt = now;
      calls.answersUsed = answers;
    }
    calls.count = Math.min(calls.count + 1, LEAST_CALLS);
    calls.lastAt = now;
    InstanceCalls former = silent;
    if (former != null && !isOn(now, former.unanswered)) {
      former = null;
      silent = null;
    }
    if (isOn(now, calls) && (former == null || calls.firstAt - former.unanswered.firstAt < 0)) {
      silent = instance;
    }
  }

  void callEnded(InstanceCalls instance, Call.End end) {
    answers += end == Call.End.ANSWERED ? 1 : 0;
    // The calls to a killed process break before the first one is refused.
    if (end != Call.End.BROKEN || !rules.errors()) {
      instance.unanswered.count = 0;
    }
  }

  /** Returns whether this is the instance; its identity is only looked up if there is any. */
  <T> boolean concerns(T instance, Function<T, Identity> identity) {
    InstanceCalls found = silent;
    return found != null && found.identity.equals(identity.apply(instance));
  }

  /**
   * Returns whether the instance lets this turn pass. It passes one for each good answer of a peer,
   * so a stall that all share moves no calls. It still gets ten calls a second, which end the
   * silence or lead to the quarantine.
   */
  boolean passesTurn(long now) {
    InstanceCalls found = silent;
    if (found == null) {
      return false;
    }
    Calls calls = found.unanswered;
    boolean passes =
        isOn(now, calls)
            && now - calls.firstAt > usual.nanos()
            && now - calls.lastAt < InstanceCalls.BRIEF_NANOS
            && calls.answersUsed < answers;
    calls.answersUsed += passes ? 1 : 0;
    return passes;
  }

  /** If no quarantine has followed in time, such waits are usual. */
  private boolean isOn(long now, Calls calls) {
    return calls.count == LEAST_CALLS
        && rules.overload()
        && now - calls.firstAt < 2 * rules.minWait().toNanos();
  }
}
