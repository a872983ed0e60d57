package io.gossip.spring.settings;

import io.gossip.membership.OneLine;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;

/**
 * A value that has passed the trial, but that a real bean has not taken.
 *
 * @param lastGood the value with which the bean has worked; {@code null} for no setting
 */
record LateRefusal(String key, String bean, String reason, @Nullable String lastGood, Kind kind) {
  /** How the value has failed, which decides when it is tried again. */
  enum Kind {
    /** Its setter has thrown. It may accept the value after a key beside it has changed. */
    SETTER,
    /** The bean has failed with this new value alone. */
    ALONE,
    /** The bean has failed with several new values, so each is tried by itself. */
    TOGETHER
  }

  private static final Logger log = LoggerFactory.getLogger(LateRefusal.class);

  /** Returns this for a value that has failed alone before. */
  LateRefusal alone() {
    return kind == Kind.TOGETHER ? new LateRefusal(key, bean, reason, lastGood, Kind.ALONE) : this;
  }

  /** Logs the failure. Its message stays in this log, because it may quote a secret. */
  static List<LateRefusal> of(
      Collection<String> keys,
      boolean isBySetter,
      String bean,
      Throwable failure,
      Map<String, String> before) {
    log.warn(
        "Bean {} fails with the new value of {}, and keeps the last good one",
        bean,
        keys,
        OneLine.trace(failure));
    Kind kind = keys.size() > 1 ? Kind.TOGETHER : Kind.ALONE;
    String cause = NestedExceptionUtils.getMostSpecificCause(failure).getClass().getSimpleName();
    return keys.stream()
        .map(key ->
            new LateRefusal(
                key,
                bean,
                key
                    + " is refused by bean "
                    + bean
                    + " ("
                    + cause
                    + "): see the log of that member, and send a value that it accepts",
                before.get(key),
                isBySetter ? Kind.SETTER : kind))
        .toList();
  }
}
