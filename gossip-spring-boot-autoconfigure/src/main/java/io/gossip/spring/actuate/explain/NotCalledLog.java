package io.gossip.spring.actuate.explain;

import io.gossip.membership.OneLine;
import io.gossip.spring.service.Avoidance;
import io.gossip.spring.service.ServiceStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Logs when an instance is no longer called, and when it is called again. Ordinary starts and stops
 * are logged at debug level, as are deaths, which have their own line. Not thread-safe.
 */
final class NotCalledLog {
  /** The most lines in one update. The others are counted. */
  static final int MAX_LINES = 10;

  /** Updates without a reason after which it is over. */
  static final int UPDATES_UNTIL_OVER = 3;

  private static final Set<String> ORDINARY =
      Set.of(
          CallReasons.status(ServiceStatus.STARTING, null),
          CallReasons.status(ServiceStatus.LEAVING, null));
  private static final Logger log = LoggerFactory.getLogger(NotCalledLog.class);

  private static final class Entry {
    final NotCalled instance;
    final Level endLevel;
    int updatesWithout;

    Entry(NotCalled instance, Level endLevel) {
      this.instance = instance;
      this.endLevel = endLevel;
    }
  }

  private final Map<String, Entry> entries = new LinkedHashMap<>();
  private final Predicate<String> isSuspected;
  private int lines;

  NotCalledLog(Predicate<String> isSuspected) {
    this.isSuspected = isSuspected;
  }

  /**
   * Logs what has changed since the last update.
   *
   * @param unanswered members whose quarantine only waits for the next trial call
   * @param isThere whether the instance of this member still exists
   */
  void update(List<NotCalled> instances, Set<String> unanswered, Predicate<String> isThere) {
    lines = 0;
    entries.values().forEach(entry -> entry.updatesWithout++);
    instances.forEach(this::note);
    for (Entry entry : List.copyOf(entries.values())) {
      boolean awaitsTrial =
          entry.instance.reason() == Avoidance.QUARANTINED
              && unanswered.contains(entry.instance.member());
      if (entry.updatesWithout >= UPDATES_UNTIL_OVER && !awaitsTrial) {
        entries.remove(entry.instance.member());
        if (isThere.test(entry.instance.member())) {
          String doubt =
              isSuspected.test(entry.instance.member()) ? ", although it is suspected" : "";
          write(entry.endLevel, entry.instance, "is called again" + doubt);
        }
      }
    }
    if (lines > MAX_LINES) {
      log.info("Besides, calls to {} more instances have stopped or resumed", lines - MAX_LINES);
    }
  }

  /** Returns whether a reason has ended, and that is still to be logged. */
  boolean isPending() {
    return entries.values().stream().anyMatch(entry -> entry.updatesWithout > 0);
  }

  private void note(NotCalled instance) {
    Entry known = entries.get(instance.member());
    if (known != null
        && known.instance.reason() == instance.reason()
        && (instance.reason() != Avoidance.NOT_UP
            || known.instance.because().equals(instance.because()))) {
      known.updatesWithout = 0;
      return;
    }
    boolean isOrdinary =
        instance.reason() == Avoidance.DEPARTED
            || instance.reason() == Avoidance.SELF
            || instance.reason() == Avoidance.PASSED_OVER
            || ORDINARY.contains(instance.because());
    Level level = isOrdinary ? Level.DEBUG : Level.INFO;
    entries.put(
        instance.member(),
        new Entry(instance, isOrdinary && known != null ? known.endLevel : level));
    write(level, instance, "is not called because " + instance.because());
  }

  private void write(Level level, NotCalled instance, String text) {
    log.atLevel(level == Level.INFO && ++lines > MAX_LINES ? Level.DEBUG : level)
        .addKeyValue("gossip.member", instance.member())
        .addKeyValue("gossip.service", instance.service())
        .log("{} ({}) {}", instance.member(), OneLine.of(instance.service()), OneLine.of(text));
  }
}
