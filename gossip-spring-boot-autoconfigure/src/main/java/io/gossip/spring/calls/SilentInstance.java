package io.gossip.spring.calls;

import io.gossip.membership.Identity;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The instance of a service with the oldest {@link Silence}. Only that one lets turns pass, so the
 * others never get more than one instance's share. Guarded by its service, except for {@link #is}.
 */
final class SilentInstance {

  private final CallRules rules;
  private final RecentTime usual;
  private long answers;
  private volatile @Nullable InstanceCalls silent;

  SilentInstance(CallRules rules, RecentTime usual) {
    this.rules = rules;
    this.usual = usual;
  }

  void callBegan(long now, InstanceCalls instance) {
    instance.silence.callBegan(now, answers);
    InstanceCalls former = silent;
    if (former != null && !former.silence.isOn(now, rules)) {
      former = null;
      silent = null;
    }
    if (instance.silence.isOn(now, rules)
        && (former == null || instance.silence.isOlderThan(former.silence))) {
      silent = instance;
    }
  }

  void callEnded(InstanceCalls instance, Call.End end) {
    answers += end == Call.End.ANSWERED ? 1 : 0;
    // The calls to a killed process break before the first one is refused.
    if (end != Call.End.BROKEN || !rules.errors()) {
      instance.silence.end();
    }
  }

  /** Returns whether this is the one; its identity is only looked up if there is any. */
  <T> boolean is(T instance, Function<T, Identity> identity) {
    InstanceCalls found = silent;
    return found != null && found.identity.equals(identity.apply(instance));
  }

  boolean passesTurn(long now) {
    InstanceCalls found = silent;
    return found != null
        && found.silence.isOn(now, rules)
        && found.silence.passesTurn(now, usual.nanos(), answers);
  }
}
