package io.gossip.addon.revocation;

import io.gossip.addon.revocation.protocol.ListConfirmation;
import io.gossip.addon.table.TableCopy;
import io.gossip.revocation.Revocation;
import io.gossip.setting.SettingRefusedException;
import io.gossip.setting.SettingRefusedException.Reason;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Writes the signed list of revocations, at a node with a private key of the authority.
 * Thread-safe.
 */
public final class RevocationWriter {
  private static final int MOST_ENTRIES = 1_000;

  /** The time in which repair brings the entries that another holder of the key has confirmed. */
  private static final long REPAIR_NANOS = 10_000_000_000L;

  private final TableCopy copy;
  private final Clock clock;
  private @Nullable Long incompleteSince;

  /**
   * When this node has last confirmed. Holders whose clocks differ would else answer each other.
   */
  private long confirmedMillis;

  RevocationWriter(TableCopy copy, Clock clock) {
    this.copy = copy;
    this.clock = clock;
  }

  /** Returns the revocations among the values of a table. It skips the kinds of later versions. */
  static List<Revocation> read(Map<String, String> values) {
    return values.entrySet().stream()
        .flatMap(each -> read(each.getKey(), each.getValue()).stream())
        .toList();
  }

  private static Optional<Revocation> read(String key, String value) {
    String[] parts = key.split(" ", 2);
    try {
      return parts.length < 2
          ? Optional.empty()
          : Optional.of(
              new Revocation(Revocation.Kind.valueOf(parts[0]), parts[1], Instant.parse(value)));
    } catch (IllegalArgumentException | DateTimeException e) {
      return Optional.empty();
    }
  }

  /** Returns whether this node has a private key. */
  public boolean canSign() {
    return copy.canSign();
  }

  /** Adds an entry. */
  public synchronized CompletionStage<Void> revoke(Revocation revocation) {
    if (hasEnded(revocation)) {
      throw new SettingRefusedException(
          Reason.INVALID,
          "the revocation of "
              + revocation.subject()
              + " would end at "
              + revocation.until()
              + ": give a time in the future");
    }
    return write(
        Collections.singletonMap(key(revocation), revocation.until().toString()), isComplete());
  }

  /** Removes an entry. */
  public synchronized CompletionStage<Void> lift(Revocation.Kind kind, String subject) {
    return write(
        Collections.singletonMap(key(new Revocation(kind, subject, Instant.EPOCH)), null),
        isComplete());
  }

  /** Confirms the list if the last confirmation is that old, or has not matched it for a while. */
  public synchronized void confirm(Duration interval) {
    ListConfirmation last = ListConfirmation.in(copy.values());
    if (last == null || isComplete()) {
      incompleteSince = null;
      if (last == null || (isOld(last.millis(), interval) && isOld(confirmedMillis, interval))) {
        write(Map.of(), true);
      }
    } else if (incompleteSince == null) {
      incompleteSince = System.nanoTime();
    } else if (System.nanoTime() - incompleteSince >= REPAIR_NANOS) {
      write(Map.of(), true);
    }
  }

  /**
   * Makes the answer of a source the list. Entries that another holder of the key has changed
   * meanwhile stay: its answer may be the newer one.
   *
   * @param before the values when the source was asked
   */
  synchronized void replace(Map<String, String> before, List<Revocation> answer) {
    Map<String, String> present = copy.values();
    Map<String, @Nullable String> changes = new TreeMap<>();
    read(before).forEach(entry -> changes.put(key(entry), null));
    answer.stream()
        .filter(entry -> !hasEnded(entry))
        .sorted(Comparator.comparing(Revocation::until))
        .forEach(entry -> changes.put(key(entry), entry.until().toString()));
    changes
        .entrySet()
        .removeIf(change -> {
          String held = present.get(change.getKey());
          return Objects.equals(held, change.getValue())
              || !Objects.equals(held, before.get(change.getKey()));
        });
    write(changes, true);
  }

  private CompletionStage<Void> write(Map<String, @Nullable String> wanted, boolean confirms) {
    if (!canSign()) {
      throw new SettingRefusedException(
          Reason.NOT_ALLOWED,
          "this node has no private key of gossip.revocation.authority: change the list at a member"
              + " that has it");
    }
    List<Revocation> present = read(copy.values());
    Map<String, @Nullable String> changes = new LinkedHashMap<>(wanted);
    // Ended entries stay until their room is needed: this node's clock or list may be wrong.
    List<Revocation> all = read(copy.valuesAfter(changes));
    all.stream()
        .filter(this::hasEnded)
        .sorted(Comparator.comparing(Revocation::until))
        .limit(Math.max(0, all.size() - MOST_ENTRIES))
        .forEach(entry -> changes.put(key(entry), null));
    Map<String, String> after = copy.valuesAfter(changes);
    int count = read(after).size();
    if (count > Math.max(MOST_ENTRIES, present.size())) {
      throw new SettingRefusedException(
          Reason.FULL,
          "there would be "
              + count
              + " revocations, and the list has room for "
              + MOST_ENTRIES
              + ": lift some, or list only those of this cluster");
    }
    if (confirms) {
      confirmedMillis = clock.millis();
      changes.put(ListConfirmation.KEY, ListConfirmation.of(after, confirmedMillis).value());
    }
    return copy.write(changes);
  }

  /** A node that has just started may hold only a part of the list, and must not confirm that. */
  private boolean isComplete() {
    Map<String, String> values = copy.values();
    ListConfirmation last = ListConfirmation.in(values);
    return last != null && last.confirms(values);
  }

  private boolean isOld(long millis, Duration interval) {
    return Math.abs(clock.millis() - millis) >= interval.toMillis();
  }

  private boolean hasEnded(Revocation entry) {
    return !entry.until().isAfter(clock.instant());
  }

  private static String key(Revocation entry) {
    return entry.kind() + " " + entry.subject();
  }
}
