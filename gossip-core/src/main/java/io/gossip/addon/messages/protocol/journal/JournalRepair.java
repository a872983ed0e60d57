package io.gossip.addon.messages.protocol.journal;

import io.gossip.addon.shared.RepairQueue;
import io.gossip.swim.TokenBucket;
import io.gossip.swim.members.EngineContext;
import io.gossip.swim.members.Peer;
import io.gossip.wire.JournalEntry;
import io.gossip.wire.Limits;
import io.gossip.wire.Message;
import io.gossip.wire.Message.JournalDigest;
import io.gossip.wire.Message.JournalRoot;
import io.gossip.wire.Message.JournalVersion;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Compares journals with a member whose root differs. Each side sends a digest, and gets the
 * entries that it lacks. With many publishers, the sums of buckets first narrow down where to look.
 */
final class JournalRepair {

  /** So many lines fit the smallest datagram. */
  private static final int DIGEST_LINES = 32;

  private static final int MOST_MESSAGES = 128;
  private static final int MOST_DIFFERENCES = 16;
  private static final int BUCKET_SHIFT =
      Long.SIZE - Integer.numberOfTrailingZeros(Limits.JOURNAL_BUCKETS);

  /** The subjects in the queue of what is no answer to a digest. */
  private static final long COMPARISON = -1;

  private static final long GREETING = -2;

  private final RandomGenerator random;
  private final Journals journals;
  private final RepairQueue queue;
  private final Publisher publisher;
  private final TokenBucket comparisons = new TokenBucket(4, 2);

  /** Limits the comparisons of the same two roots, which may differ as long as the views do. */
  private final Map<Long, TokenBucket> repeatsByDifference = new LinkedHashMap<>();

  JournalRepair(EngineContext context, Journals journals, Publisher publisher, RepairQueue queue) {
    this.random = context.random();
    this.journals = journals;
    this.queue = queue;
    this.publisher = publisher;
  }

  /** Sends this node's root to a member, without waiting for the next ping. */
  void greet(long now, Peer member) {
    queue.add(now, member, GREETING, then -> List.of(new JournalRoot(List.of(journals.root()))));
  }

  /** Handles a root of a member that differs from this node's. */
  void differs(long now, Peer member, long root) {
    // All members without journals have the same root, and each of them needs a comparison.
    long difference = journals.root() - (root == 0 ? member.handle : root);
    TokenBucket repeats =
        repeatsByDifference.computeIfAbsent(difference, key -> new TokenBucket(4, 0.1));
    if (repeatsByDifference.size() > MOST_DIFFERENCES) {
      repeatsByDifference.remove(repeatsByDifference.keySet().iterator().next());
    }
    if (repeats.has(now, 1) && comparisons.take(now, 1)) {
      repeats.spend(now, 1);
      journals.sweep(now);
      if (root != journals.root()) {
        queue.add(
            now,
            member,
            COMPARISON,
            then ->
                journals.size() <= DIGEST_LINES
                    ? digests(then, 0, -1, true)
                    : List.of(new JournalRoot(sums())));
      }
    }
  }

  /** Answers the sums of a member's buckets with digests of those that differ. */
  void sumsReceived(long now, Peer member, List<Long> theirs) {
    queue.add(
        now,
        member,
        COMPARISON,
        then -> {
          List<Long> own = sums();
          List<Message> digests = new ArrayList<>();
          int first = random.nextInt(own.size()); // not all may fit
          for (int i = 0; i < own.size(); i++) {
            int bucket = (first + i) % own.size();
            if (!own.get(bucket).equals(theirs.get(bucket))) {
              digests.addAll(
                  digests(
                      then,
                      (long) bucket << BUCKET_SHIFT,
                      ((bucket + 1L) << BUCKET_SHIFT) - 1,
                      true));
            }
          }
          return digests;
        });
  }

  /** Answers a digest with what its sender lacks, and asks for what this node lacks. */
  void digestReceived(long now, Peer member, JournalDigest digest) {
    long itsStart = now - (digest.uptimeMillis() + 1) * 1_000_000;
    queue.add(now, member, digest.from(), then -> answer(then, digest, itsStart));
  }

  /**
   * Returns the question for the next entries of one journal. The first one also asks where a new
   * member has to begin.
   */
  JournalDigest question(long now, Journal journal, boolean isFirst) {
    List<JournalVersion> held =
        isFirst && journal.version() == 0
            ? List.of()
            : List.of(new JournalVersion(journal.publisher, journal.version()));
    return new JournalDigest(
        journal.publisher, journal.publisher, journals.uptimeMillis(now), false, held);
  }

  private List<Message> answer(long now, JournalDigest digest, long itsStart) {
    Map<Long, Long> held = new LinkedHashMap<>();
    boolean lacksSome = false;
    for (JournalVersion line : digest.versions()) {
      held.put(line.publisher(), line.version());
      Journal own = journals.find(line.publisher());
      lacksSome |= line.version() > (own == null ? 0 : own.version());
    }
    List<JournalEntry> markers = new ArrayList<>();
    List<JournalEntry> messages = new ArrayList<>();
    long expired = now - Journal.LIFE_NANOS;
    for (Journal journal : journals.between(digest.from(), digest.to())) {
      // If each member fetched what waits for its broadcast, no bandwidth would be left for that.
      boolean isOnItsWay = journal.isOwn && publisher.hasUnsent();
      if (markers.size() < MOST_MESSAGES
          && !isOnItsWay
          && (journal.term != 0 || journal.hasGap())) {
        // A member that names a journal has had its markers, and needs the messages after them.
        Long version = held.get(journal.publisher);
        journal.addLacking(
            now,
            version == null ? 0 : version,
            version == null ? Math.max(expired, itsStart) : expired,
            markers,
            messages,
            MOST_MESSAGES);
      }
    }
    List<Message> answer = new ArrayList<>(markers);
    if (lacksSome && digest.invites()) {
      answer.addAll(digests(now, digest.from(), digest.to(), false));
    }
    answer.addAll(messages);
    return answer;
  }

  private List<Message> digests(long now, long from, long to, boolean invites) {
    List<JournalVersion> rest = journals.versions(from, to);
    List<Message> digests = new ArrayList<>();
    long next = from;
    do {
      int count = Math.min(DIGEST_LINES, rest.size());
      long last = count == rest.size() ? to : rest.get(count - 1).publisher();
      digests.add(
          new JournalDigest(
              next, last, journals.uptimeMillis(now), invites, rest.subList(0, count)));
      next = last + 1;
      rest = rest.subList(count, rest.size());
    } while (!rest.isEmpty());
    return digests;
  }

  private List<Long> sums() {
    long[] sums = new long[Limits.JOURNAL_BUCKETS];
    for (Journal journal : journals.between(0, -1)) {
      sums[(int) (journal.publisher >>> BUCKET_SHIFT)] += journal.term;
    }
    return Arrays.stream(sums).boxed().toList();
  }
}
