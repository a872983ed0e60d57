package io.gossip.addon.revocation;

import io.gossip.addon.revocation.protocol.ListConfirmation;
import io.gossip.addon.table.TableCopies;
import io.gossip.addon.table.TableCopy;
import io.gossip.addon.table.WriterClocks;
import io.gossip.crypto.Authority;
import io.gossip.internal.delivery.CallQueue;
import io.gossip.internal.delivery.EventDispatcher;
import io.gossip.internal.run.AddOn;
import io.gossip.netty.Protection;
import io.gossip.revocation.Revocation;
import io.gossip.revocation.RevocationList;
import io.gossip.revocation.RevocationSource;
import io.gossip.revocation.StoredRevocations;
import io.gossip.setting.Setting;
import io.gossip.wire.TableEntry;
import io.gossip.wire.TableName;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Works out which revocations are in force at a node, from the signed list and from its own source.
 * Thread-safe.
 */
public final class RevocationStore implements AddOn {
  /** A list, which holds until the next change or the end of an entry. */
  private record Current(RevocationList list, long changes, Instant since, Instant until) {}

  /**
   * A confirmation from further in the future could be repeated until then, so it does not count.
   */
  private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(5);

  private static final Logger log = LoggerFactory.getLogger(RevocationStore.class);

  private final TableCopy copy;
  private final RevocationWriter writer;
  private final EventDispatcher dispatcher;
  private final Clock clock;
  private final WriterClocks clocks;
  private final Map<CallQueue, Runnable> listeners = new ConcurrentHashMap<>();
  private final AtomicLong changes = new AtomicLong();
  private volatile Current current =
      new Current(RevocationList.UNKNOWN, 0, Instant.MIN, Instant.MAX);

  /** The first list that a node gets may have entries that ended long ago. */
  private volatile boolean hasHadList;

  // Guarded by this
  private List<Revocation> answer = List.of();
  private @Nullable Instant askedAt;
  private @Nullable ListConfirmation confirmation;
  private @Nullable Instant confirmedAt;

  public RevocationStore(
      TableCopies tables,
      String cluster,
      EventDispatcher dispatcher,
      Protection protection,
      @Nullable Authority authority,
      Clock clock) {
    this.dispatcher = dispatcher;
    this.clock = clock;
    this.clocks = new WriterClocks(clock);
    this.copy =
        new TableCopy(
            new TableCopy.Kind(
                TableName.REVOCATIONS, "gossip.revocation.file", Set.of(ListConfirmation.KEY)),
            cluster,
            dispatcher,
            protection.refusals(),
            authority,
            member -> true,
            this::changed);
    this.writer = new RevocationWriter(copy, clock);
    tables.add(TableName.REVOCATIONS, copy, copy::hasAuthority);
    protection.enforce(this::list);
  }

  /** Returns what writes the signed list. */
  public RevocationWriter writer() {
    return writer;
  }

  /** Returns what is in force. */
  public RevocationList list() {
    Current known = current;
    // Each look-up of a service comes here, so a node without revocations reads no clock.
    return changes.get() == 0 || isValid(known) ? known.list : update();
  }

  /** Asks a source, and takes its answer. */
  public void ask(RevocationSource source) throws Exception {
    Map<String, String> before = copy.values();
    Instant begin = clock.instant();
    List<Revocation> entries = List.copyOf(source.revocations());
    answered(entries, begin);
    if (copy.canSign() && copy.isRunning()) {
      writer.replace(before, entries);
    }
  }

  /** Returns what has to be stored. */
  public StoredRevocations stored() {
    List<Setting> signed = copy.stored();
    synchronized (this) {
      return new StoredRevocations(signed, answer, askedAt);
    }
  }

  /** Adds what was stored, and returns the signed entries that are refused. */
  public List<Setting> restore(StoredRevocations stored) {
    synchronized (this) {
      if (stored.askedAt() != null
          && (askedAt == null
              || (askedAt.isBefore(stored.askedAt())
                  && !stored.askedAt().isAfter(clock.instant())))) {
        answered(List.copyOf(stored.answer()), stored.askedAt());
      }
    }
    return copy.hasAuthority() ? copy.restore(stored.signed()) : stored.signed();
  }

  /** Gets the signed list of a member. */
  public CompletionStage<Void> fetch() {
    return copy.hasAuthority() ? copy.fetch() : CompletableFuture.completedStage(null);
  }

  /** Calls the listener until the returned action is run. */
  public Runnable subscribe(Runnable listener) {
    CallQueue calls = dispatcher.addQueue(listener.getClass());
    listeners.put(calls, listener);
    return () -> {
      listeners.remove(calls);
      dispatcher.removeQueue(calls);
    };
  }

  /** Tells the listeners if an entry has ended. */
  @Override
  public void sweep() {
    if (!isValid(current)) {
      update();
    }
  }

  @Override
  public void afterFailure() {
    if (copy.hasAuthority()) {
      changed();
    }
  }

  private boolean isValid(Current known) {
    Instant now = clock.instant();
    return known.changes == changes.get()
        && !now.isBefore(known.since)
        && now.isBefore(known.until);
  }

  private synchronized void answered(List<Revocation> entries, Instant at) {
    answer = entries;
    askedAt = at;
    changed();
  }

  private void changed(@Nullable TableEntry before, TableEntry after) {
    String self = dispatcher.view().self().id().value();
    if (before != null
        && before.writer().equals(self)
        && !before.key().equals(ListConfirmation.KEY)
        && after.conflictsWith(before, self)) {
      log.warn(
          "The revocation of {} was changed by this node and by {}, which may not have known of it."
              + " The change by {} is in force; repeat this node's if that is wrong",
          after.key(),
          after.writer(),
          after.writer());
    }
    String end = after.value();
    if (hasHadList && end != null && (before == null || !end.equals(before.value()))) {
      RevocationWriter.read(Map.of(after.key(), end))
          .forEach(revocation -> clocks.checkRevocation(after, revocation));
    }
    changed();
  }

  /** Makes the next reader compute the list again, and tells the listeners. */
  private void changed() {
    changes.incrementAndGet();
    tellListeners();
  }

  private void tellListeners() {
    listeners.forEach(CallQueue::addOnce);
    dispatcher.deliver();
  }

  private synchronized RevocationList update() {
    Current before = current;
    if (isValid(before)) {
      return before.list;
    }
    long seen = changes.get();
    Instant now = clock.instant();
    Map<String, String> values = copy.values();
    ListConfirmation last = ListConfirmation.in(values);
    boolean isComplete = last != null && last.confirms(values);
    if (last != null
        && isComplete
        && !last.equals(confirmation)
        && isPlausible(Instant.ofEpochMilli(last.millis()))) {
      confirmation = last;
      hasHadList = true;
      // Another holder of the key may have a clock that is late.
      long known = confirmedAt == null ? 0 : confirmedAt.toEpochMilli();
      confirmedAt = notAfterNow(Instant.ofEpochMilli(Math.max(known, last.millis())));
    }
    List<Revocation> entries =
        Stream.concat(RevocationWriter.read(values).stream(), answer.stream())
            .filter(entry -> entry.until().isAfter(now))
            .toList();
    RevocationList list =
        new RevocationList(
            entries,
            last == null ? 0 : last.revision(),
            isComplete,
            Stream.concat(Stream.ofNullable(confirmedAt), Stream.ofNullable(askedAt))
                .filter(this::isPlausible)
                .max(Comparator.naturalOrder())
                .orElse(null));
    current =
        new Current(
            list,
            seen,
            now,
            entries.stream()
                .map(Revocation::until)
                .min(Comparator.naturalOrder())
                .orElse(Instant.MAX));
    if (seen == before.changes) {
      tellListeners();
    }
    return list;
  }

  private boolean isPlausible(Instant time) {
    return time.isBefore(clock.instant().plus(CLOCK_TOLERANCE));
  }

  private Instant notAfterNow(Instant time) {
    Instant now = clock.instant();
    return time.isAfter(now) ? now : time;
  }
}
