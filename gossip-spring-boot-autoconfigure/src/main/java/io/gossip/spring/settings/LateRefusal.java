package io.gossip.spring.settings;

import io.gossip.membership.OneLine;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;

/**
 * Values that have passed the check, but with which a callback or a refresh has failed.
 *
 * @param values all settings at that time
 * @param keys those that had changed
 * @param cause the rest of a sentence that begins with a key
 * @param isRetriedBy matches the keys whose next write is a reason for another try
 */
record LateRefusal(
    Map<String, String> values, Set<String> keys, String cause, Predicate<String> isRetriedBy) {

  private static final Logger log = LoggerFactory.getLogger(LateRefusal.class);

  /** Logs the failure. Its message stays in this log, because it may quote a secret. */
  static LateRefusal of(
      Object refuser,
      Throwable failure,
      Map<String, String> values,
      Set<String> keys,
      Predicate<String> isRetriedBy) {
    log.warn(
        "The {} fails with the new value of {}, so the last good one stays",
        refuser,
        keys,
        OneLine.trace(failure));
    String cause =
        " is refused by the "
            + refuser
            + " ("
            + NestedExceptionUtils.getMostSpecificCause(failure).getClass().getSimpleName()
            + "): see the log of that member, and send a value that it accepts";
    return new LateRefusal(values, keys, cause, isRetriedBy);
  }

  /** Returns whether these settings have all the values that have failed. */
  boolean isIn(Map<String, String> wanted) {
    return keys.stream().allMatch(key -> Objects.equals(wanted.get(key), values.get(key)));
  }
}
