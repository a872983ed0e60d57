package io.gossip.addon.messages.protocol.journal;

import io.gossip.membership.MemberStatus;
import io.gossip.membership.NodeId;
import io.gossip.swim.SwimStats;
import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.members.EngineContext;
import io.gossip.swim.members.MembershipList;
import io.gossip.swim.members.Peer;
import io.gossip.swim.members.Tombstones;
import io.gossip.swim.members.Tombstones.Tombstone;
import io.gossip.swim.transmit.Signatures;
import io.gossip.wire.JournalEntry;
import io.gossip.wire.Message.JournalVersion;
import io.gossip.wire.Payload;
import io.gossip.wire.Signature;
import io.gossip.wire.SignedBytes;
import io.gossip.wire.ViewHash;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The journals of all publishers, and their hash, the <em>root</em> (ADR 40).
 *
 * <p>The root covers the journals of active members, and for ten minutes those of departed ones. So
 * a member notices by the versions alone what it has missed, also after the publisher has died.
 */
public final class Journals {

  private static final long DEPARTED_NANOS = 600_000_000_000L;

  /**
   * Clocks run at slightly different speeds. In doubt by one part in so many, a message is
   * delivered.
   */
  private static final int CLOCK_TOLERANCE = 1_000;

  private static final long LEAST_MEMORY = 1 << 20;
  private static final long MEMORY_PER_BANDWIDTH = 25;

  private final MembershipList list;
  private final SwimStats stats;
  private final MessageOutput output;
  private final Tombstones tombstones;
  private final Signatures signatures;
  private final int mostJournals;
  private final long mostBytes;
  private final TreeMap<Long, Journal> byPublisher = new TreeMap<>(Long::compareUnsigned);
  private long startedAt;
  private long root;
  private long bytes;

  public Journals(
      EngineContext context, MessageOutput output, Tombstones tombstones, Signatures signatures) {
    this.list = context.list();
    this.stats = context.stats();
    this.output = output;
    this.tombstones = tombstones;
    this.signatures = signatures;
    this.mostJournals = context.config().maxMembers() + context.config().maxTombstones();
    this.mostBytes = Math.max(LEAST_MEMORY, MEMORY_PER_BANDWIDTH * context.config().bandwidth());
  }

  void start(long now) {
    startedAt = now;
  }

  /** Returns the age above which a message is older than this node. */
  long uptimeMillis(long now) {
    long millis = (now - startedAt) / 1_000_000;
    return millis + millis / CLOCK_TOLERANCE;
  }

  /** Returns the hash over the versions of the journals; 0 if there are none. */
  public long root() {
    return root;
  }

  /** Returns the versions that the root covers, of the publishers in this range. */
  public List<JournalVersion> versions(long from, long to) {
    List<JournalVersion> versions = new ArrayList<>();
    for (Journal journal : between(from, to)) {
      if (journal.term != 0) {
        versions.add(new JournalVersion(journal.publisher, journal.version()));
      }
    }
    return versions;
  }

  int size() {
    return byPublisher.size();
  }

  @Nullable Journal find(long publisher) {
    return byPublisher.get(publisher);
  }

  Collection<Journal> between(long from, long to) {
    return byPublisher.subMap(from, true, to, true).values();
  }

  boolean isActive(long publisher) {
    Peer peer = list.find(publisher);
    return peer != null && peer.isActive();
  }

  /** Adds a message of this node, and delivers it here. */
  Journal.Kept append(long now, String name, Payload payload) {
    return appendOwn(now, name, payload, false);
  }

  /** Adds a marker that has expired already, which makes each member report a missed message. */
  Journal.Kept appendExpired(long now) {
    return appendOwn(now, Skips.NAME, Payload.EMPTY, true);
  }

  private Journal.Kept appendOwn(long now, String name, Payload payload, boolean isExpired) {
    Peer self = list.self();
    Journal own =
        byPublisher.computeIfAbsent(
            self.handle, handle -> new Journal(handle, self.member.id(), self, true, output));
    JournalEntry entry =
        signed(new JournalEntry(self.handle, own.version() + 1, 0, name, payload, null));
    Journal.Kept kept =
        isExpired
            ? new Journal.Kept(entry.marker(), now - Journal.LIFE_NANOS)
            : new Journal.Kept(entry, now);
    own.add(now, kept, false);
    changed(now, own);
    return kept;
  }

  /** Applies an entry that another member has sent. */
  void apply(long now, JournalEntry received) {
    long publishedAt = now - received.ageMillis() * 1_000_000;
    Journal known = find(received.publisher());
    Journal journal =
        known != null && known.id != null ? known : create(received.publisher(), known);
    // The message of an unknown publisher cannot be checked; only that it exists is noted.
    JournalEntry entry = journal.id == null ? received.withSignature(null).marker() : received;
    if (journal.isOwn
        || !journal.needs(entry)
        || !(isListed(now, journal, publishedAt) || journal.hasGap())
        || !isGenuine(journal, entry)) {
      return;
    }
    Journal.Kept kept = new Journal.Kept(entry, publishedAt);
    boolean isUnwanted =
        entry.ageMillis() > uptimeMillis(now)
            || (journal.id == null && tombstones.isFiltered(journal.publisher));
    boolean waits = entry.version() > journal.version() + 1 && !isUnwanted && !kept.isExpired(now);
    if ((known == null && size() >= mostJournals && !isActive(journal.publisher))
        || (bytes > mostBytes && waits && journal.hasGap())) {
      stats.drop(Drop.LIMIT);
      return;
    }
    if (journal != known) {
      remove(known);
      byPublisher.put(journal.publisher, journal);
    }
    journal.add(now, kept, isUnwanted);
    changed(now, journal);
    if (bytes > mostBytes && !waits) { // the publisher itself still keeps them
      stats.drop(Drop.LIMIT);
      journal.dropUpTo(now);
      changed(now, journal);
    }
  }

  /**
   * Drops what is too old, and brings the root up to date with the members that have departed or
   * returned.
   */
  void sweep(long now) {
    for (Journal journal : List.copyOf(byPublisher.values())) {
      journal.dropUpTo(now - Journal.LIFE_NANOS);
      changed(now, journal);
      // Once its publisher is known, unchecked markers give way to the messages themselves.
      if (list.find(journal.publisher) == null
          ? now - journal.newestPublishedAt() > 2 * DEPARTED_NANOS
          : journal.id == null) {
        remove(journal);
      }
    }
  }

  /** Drops all delivered messages, because their ages cannot be trusted any more. */
  void dropContent(long now) {
    for (Journal journal : byPublisher.values()) {
      journal.dropUpTo(now);
      changed(now, journal);
    }
  }

  /** Counts a journal again after it has changed. */
  void changed(long now, Journal journal) {
    boolean counts = journal.version() > 0 && isListed(now, journal, journal.newestPublishedAt());
    count(
        journal,
        counts ? ViewHash.of(journal.publisher, 0, journal.version()) : 0,
        journal.hasContent() ? journal.bytes() : 0);
  }

  private void count(Journal journal, long term, int size) {
    root += term - journal.term;
    journal.term = term;
    bytes += size - journal.countedBytes;
    journal.countedBytes = size;
  }

  private void remove(@Nullable Journal journal) {
    if (journal != null) {
      count(journal, 0, 0);
      byPublisher.remove(journal.publisher);
    }
  }

  private boolean isListed(long now, Journal journal, long publishedAt) {
    return now - publishedAt < DEPARTED_NANOS || isActive(journal.publisher);
  }

  /**
   * Returns a new journal, or the one of unchecked markers as long as the publisher stays unknown.
   */
  private Journal create(long publisher, @Nullable Journal unchecked) {
    Peer owner = list.find(publisher);
    if (owner != null) {
      return new Journal(publisher, owner.member.id(), owner, owner == list.self(), output);
    }
    Tombstone end = signatures.areChecked() ? null : tombstones.find(publisher);
    NodeId id = end == null ? null : end.id();
    return id == null && unchecked != null
        ? unchecked
        : new Journal(publisher, id, null, false, output);
  }

  private boolean isGenuine(Journal journal, JournalEntry entry) {
    Peer owner = journal.owner;
    if (owner == null) {
      return true;
    }
    if (entry.isMarker() && entry.signature() == null) {
      // No forgery: its sender does not know the publisher. It must not silence a running process.
      if (isFrom(owner, entry)
          || owner.status() == MemberStatus.LEFT
          || list.find(owner.handle) != owner) {
        return true;
      }
      if (!owner.isActive()) {
        journal.reportUnproven(entry.version());
      }
      return false;
    }
    if (!signatures.budget().allowsCheck()) {
      return false;
    }
    boolean isGenuine = isFrom(owner, entry);
    if (!isGenuine) {
      signatures.misconduct().forged("a message", owner.member.id());
    }
    return isGenuine;
  }

  private JournalEntry signed(JournalEntry entry) {
    Signature signature = signatures.signatureOf(cluster -> SignedBytes.entry(cluster, entry));
    return signature == null ? entry : entry.withSignature(signature);
  }

  private boolean isFrom(Peer publisher, JournalEntry entry) {
    return signatures.admits(
        publisher, entry.signature(), cluster -> SignedBytes.entry(cluster, entry));
  }
}
