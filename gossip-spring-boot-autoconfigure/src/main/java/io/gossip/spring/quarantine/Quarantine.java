package io.gossip.spring.quarantine;

import io.gossip.membership.Identity;
import io.gossip.spring.service.AvoidedMembers;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The members that calls of this application could not reach recently. A caller notices that a
 * member is gone at the next call, before the cluster declares it dead. Thread-safe. While the
 * quarantine is empty, a query costs one volatile read.
 *
 * <p>It works like a circuit breaker. A member that could not be reached gets no calls for a time.
 * Then one call may try it, while all others still avoid it. If that call reaches the member, its
 * quarantine ends. If not, it lasts twice as long, and so on up to {@value #DOUBLINGS} doublings. A
 * restarted member has another {@link Identity} and is not in quarantine.
 */
public final class Quarantine {

  static final int DOUBLINGS = 4;

  /**
   * Maximum number of remembered members. Beyond it, the one that failed longest ago is dropped.
   */
  static final int MAX_MEMBERS = 1024;

  /**
   * Time after the end of a quarantine after which a member is forgotten if no call has tried it.
   */
  private static final Duration FORGOTTEN_AFTER = Duration.ofMinutes(1);

  private static final class QuarantineEntry {
    int failures;
    long since;
    String error = "";
    long until;

    /** Length of the current quarantine. */
    long time;

    /** Whether one call is trying the member now. The others avoid it until the result is known. */
    boolean tried;
  }

  private final long time;
  private final LongSupplier nanoTime;
  private final LinkedHashMap<Identity, QuarantineEntry> entries = new LinkedHashMap<>();
  private volatile boolean empty = true;
  private volatile AvoidedMembers<Identity> current = AvoidedMembers.none();

  /**
   * Creates an empty quarantine.
   *
   * @param time length of the quarantine after the first failure
   */
  public Quarantine(Duration time) {
    this(time, System::nanoTime);
  }

  Quarantine(Duration time, LongSupplier nanoTime) {
    this.time = time.toNanos();
    this.nanoTime = nanoTime;
  }

  /** Returns the members that are in quarantine now. */
  public AvoidedMembers<Identity> current() {
    AvoidedMembers<Identity> known = current;
    if (!known.isEmpty() && known.isOver(nanoTime.getAsLong())) {
      return updateCurrent();
    }
    return known;
  }

  /**
   * Returns how long a member stays in quarantine.
   *
   * @return {@code null} if it is not in quarantine
   */
  public @Nullable Duration rest(Identity member) {
    Long until = current().until().get(member);
    return until == null ? null : Duration.ofNanos(until - nanoTime.getAsLong());
  }

  /**
   * Returns the last error of each member that no call has reached since, for up to a minute after
   * its quarantine.
   */
  public synchronized Map<Identity, String> errors() {
    long now = nanoTime.getAsLong();
    Map<Identity, String> errors = new LinkedHashMap<>();
    entries.forEach(
        (member, entry) -> {
          if (now - entry.until <= FORGOTTEN_AFTER.toNanos()) {
            errors.put(member, entry.error);
          }
        });
    return errors;
  }

  /**
   * Returns the time since the first failed call; {@code null} unless a later call has tried the
   * member as well, because one slow call means little.
   */
  public synchronized @Nullable Duration failingFor(Identity member) {
    QuarantineEntry entry = entries.get(member);
    return entry != null && (entry.failures > 1 || entry.tried)
        ? Duration.ofNanos(nanoTime.getAsLong() - entry.since)
        : null;
  }

  /** Puts a member into quarantine, because a call could not reach it with this error. */
  public synchronized void callFailed(Identity member, String error) {
    long now = nanoTime.getAsLong();
    QuarantineEntry entry = entries.remove(member);
    if (entry == null) {
      entry = new QuarantineEntry();
      entry.since = now;
      if (entries.size() >= MAX_MEMBERS) {
        entries.remove(entries.keySet().iterator().next());
      }
    } else if (entry.until - now > 0 && !entry.tried) {
      entries.put(member, entry); // the call began before the quarantine and says nothing new
      return;
    }
    entry.time = time << Math.min(entry.failures, DOUBLINGS);
    entry.failures++;
    entry.error = error;
    entry.tried = false;
    entry.until = now + entry.time;
    entries.put(
        member, entry); // at the end, so that the first entry is the one that failed longest ago
    empty = false;
    updateCurrent();
  }

  /** Ends the quarantine of a member, because a call reached it. */
  public void callSucceeded(Identity member) {
    if (!empty) {
      forget(member);
    }
  }

  /**
   * Notes that a call to the member begins. If the time of its quarantine is over, this call tries
   * it.
   */
  public void callStarted(Identity member) {
    if (!empty) {
      markTried(member);
    }
  }

  private synchronized void forget(Identity member) {
    if (entries.remove(member) != null) {
      updateCurrent();
    }
  }

  private synchronized void markTried(Identity member) {
    long now = nanoTime.getAsLong();
    QuarantineEntry entry = entries.get(member);
    if (entry != null && entry.until - now <= 0) {
      entry.tried = true;
      entry.until = now + entry.time;
      updateCurrent();
    }
  }

  private synchronized AvoidedMembers<Identity> updateCurrent() {
    long now = nanoTime.getAsLong();
    Map<Identity, Long> until = new HashMap<>();
    Iterator<Map.Entry<Identity, QuarantineEntry>> all = entries.entrySet().iterator();
    while (all.hasNext()) {
      Map.Entry<Identity, QuarantineEntry> each = all.next();
      long end = each.getValue().until;
      if (end - now > 0) {
        until.put(each.getKey(), end);
      } else if (now - end > FORGOTTEN_AFTER.toNanos()) {
        all.remove();
      }
    }
    empty = entries.isEmpty();
    current = AvoidedMembers.of(until, now);
    return current;
  }
}
