package io.gossip.addon.registry.protocol;

import io.gossip.registry.WriteResult;
import io.gossip.swim.SwimReport.Phase;
import io.gossip.swim.detect.LocalMember;
import io.gossip.swim.extension.ExtensionHost;
import io.gossip.wire.Fields;
import io.gossip.wire.Header;
import io.gossip.wire.LeaseEntry;
import io.gossip.wire.Signature;
import io.gossip.wire.SignedBytes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Makes the writes of this node, a few at a time, because signatures must not delay membership. */
final class LeaseWriter {
  private static final int MOST_WAITING = 2_048;
  private static final int WRITES_IN_A_TURN = 16;
  private static final long CONFIRM_NANOS = 2_000_000_000L;

  private record Waiting(LeaseEntry wanted, Consumer<WriteResult> result) {}

  private record Unconfirmed(LeaseEntry written, long since, Consumer<WriteResult> result) {
    boolean isIn(LeaseRow row) {
      return row.key().equals(written.key())
          && !written.winsAgainst(written.isNote() ? row.noteEntry : row.entry);
    }
  }

  private final LocalMember self;
  private final long cluster;
  private final LeaseTable table;
  private final LeaseLinks links;
  private final Trust trust;
  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
  private final List<Unconfirmed> unconfirmed = new ArrayList<>();
  private final Map<String, LeaseEntry> toRevise = new LinkedHashMap<>();
  private final Set<String> toSignAgain = new LinkedHashSet<>();

  LeaseWriter(ExtensionHost host, LeaseTable table, LeaseLinks links, Trust trust) {
    this.self = host.self();
    this.cluster = Header.clusterHash(host.kernel().config.cluster());
    this.table = table;
    this.links = links;
    this.trust = trust;
  }

  void add(LeaseEntry wanted, Consumer<WriteResult> result) {
    if (self.isLeaving()
        || self.isInConflict()
        || waiting.size() + unconfirmed.size() >= MOST_WAITING) {
      result.accept(WriteResult.BUSY);
    } else {
      waiting.add(new Waiting(wanted, result));
    }
  }

  /** Lets an entry expire, or refutes its expiry, unless it is replaced first. */
  void revise(LeaseEntry entry) {
    toRevise.put(entry.key(), entry);
  }

  /** Replaces the signatures of other keys, which members may soon cease to trust. */
  void signAgain() {
    table.listed().stream()
        .filter(row -> row.entry.signature() != null)
        .forEach(row -> toSignAgain.add(row.key()));
  }

  /** Does the work of one turn. */
  void proceed(long now) {
    for (int i = 0; i < WRITES_IN_A_TURN && hasWork(); i++) {
      if (!toRevise.isEmpty()) {
        publish(takeFirst(toRevise.values()).nextRevision());
      } else if (!waiting.isEmpty()) {
        write(now, waiting.remove());
      } else {
        signAgain(takeFirst(toSignAgain));
      }
    }
  }

  void confirm(List<LeaseRow> held) {
    end(write -> held.stream().anyMatch(write::isIn), WriteResult.DONE);
  }

  void giveUpLate(long now) {
    end(write -> now - write.since >= CONFIRM_NANOS, WriteResult.UNCONFIRMED);
  }

  boolean hasWork() {
    return !(waiting.isEmpty() && toRevise.isEmpty() && toSignAgain.isEmpty());
  }

  boolean hasOpenWrites() {
    return !(waiting.isEmpty() && unconfirmed.isEmpty());
  }

  private void write(long now, Waiting next) {
    LeaseEntry wanted = next.wanted;
    LeaseRow row = table.listed(wanted.key());
    if (row == null && (wanted.isNote() || !wanted.isInForce())) {
      next.result.accept(WriteResult.UNKNOWN);
      return;
    }
    LeaseEntry entry = stamped(now, wanted);
    if (!table.hasRoomFor(entry, 1) || entry.violation() != null) {
      next.result.accept(WriteResult.FULL);
      return;
    }
    LeaseRow former = table.find(entry.key());
    boolean beginsOrEnds = !entry.isNote() && (row == null || !entry.isInForce());
    if (beginsOrEnds && former != null && former.hasNote()) {
      // An expiry leaves the note, because it may be refuted.
      publish(stamped(now, new LeaseEntry(entry.key(), 0, 0, 0, Fields.NONE, null)));
    }
    publish(entry);
    table.isWholeSince(1);
    if (links.isEmpty()) {
      next.result.accept(
          self.phase() == Phase.JOINED || self.phase() == Phase.ALONE
              ? WriteResult.DONE
              : WriteResult.UNCONFIRMED);
    } else {
      unconfirmed.add(new Unconfirmed(entry, now, next.result));
    }
  }

  private LeaseEntry stamped(long now, LeaseEntry wanted) {
    LeaseRow row = table.find(wanted.key());
    long last =
        row == null ? 0 : row.entries().stream().mapToLong(LeaseEntry::stamp).max().orElseThrow();
    return new LeaseEntry(
        wanted.key(),
        Math.max(self.wallMillis(now), last + 1),
        0,
        wanted.seconds(),
        wanted.fields(),
        null);
  }

  private void signAgain(String key) {
    LeaseRow row = table.listed(key);
    for (LeaseEntry entry : row == null ? List.<LeaseEntry>of() : row.entries()) {
      Signature signature = entry.signature();
      if (signature != null
          && trust.canReplace(SignedBytes.leaseEntry(cluster, entry), signature)) {
        publish(entry.nextRevision().nextRevision());
      }
    }
  }

  private void publish(LeaseEntry entry) {
    if (entry.violation() == null && table.isNews(entry)) {
      table.merge(entry.withSignature(trust.sign(SignedBytes.leaseEntry(cluster, entry))));
      links.offer(entry.key(), null);
    }
  }

  private void end(Predicate<Unconfirmed> which, WriteResult result) {
    List<Unconfirmed> ending = unconfirmed.stream().filter(which).toList();
    unconfirmed.removeIf(which);
    ending.forEach(write -> write.result.accept(result));
  }

  private static <T> T takeFirst(Collection<T> all) {
    Iterator<T> each = all.iterator();
    T first = each.next();
    each.remove();
    return first;
  }
}
