package io.gossip.swim.spread;

import io.gossip.swim.SwimStats.Counter;
import io.gossip.swim.detect.Prober;
import io.gossip.swim.detect.Reconciler;
import io.gossip.swim.detect.RepliesToDeparted;
import io.gossip.swim.join.Joining;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.HashTree;
import io.gossip.swim.view.Peer;
import io.gossip.swim.view.VersionedState;
import io.gossip.wire.Message;
import io.gossip.wire.PacketWriter;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.RepairMessage.BucketHashes;
import io.gossip.wire.RepairMessage.Digest;
import io.gossip.wire.RepairMessage.DigestEntry;
import io.gossip.wire.RepairMessage.Fetch;
import io.gossip.wire.RepairMessage.Offer;
import io.gossip.wire.Update;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Repairs views that differ: two members compare their views and exchange only the differences
 * (docs/contributing/PROTOCOL.md, "Repairs"). If their view hashes differ, they compare the hashes
 * of buckets, then digests of the buckets that differ. Then they exchange the records that either
 * side lacks.
 *
 * <p>A node keeps nothing about a repair except the position where its digests stopped for lack of
 * room. Each message is answered from its own content. If a message is lost, only its part of the
 * repair is missing, and the next repair finds that part again.
 *
 * <p>A repair passes on a death only as the suspicion that led to it, never as a fact. If a member
 * is dead in this view but alive in the other one, this node probes it once more before it
 * contradicts. It does not probe if the death is so recent that the other side has probably not
 * heard of it yet.
 */
final class AntiEntropy {

  private static final int MAX_DATAGRAMS = 16;
  private static final int PACKETS_PER_ANSWER = 8;
  private static final int MAX_ANSWER = 512;

  private static final long TURN_FOR_REST_NANOS = 1_000_000_000L;

  /**
   * The most bits whose bucket hashes fit a small datagram, for members that large ones do not
   * reach.
   */
  private static final int BITS_OF_SMALL = 5;

  private static final int OFFERS_PER_PACKET = 2;
  private static final int CHANGING_VIEW_INTERVALS = 4;

  /**
   * A repair is far from done if it finds at least this many differences, and if at least one in
   * {@link #DENSE} compared members differs.
   */
  private static final int MANY = 64;

  private static final int DENSE = 16;

  /** The members with handles from {@code from} to {@code to}, both included. */
  private record Range(long from, long to) {}

  private final Kernel kernel;
  private final long interval;
  private final Duration partitionHold;
  private final RepliesToDeparted repliesToDeparted;
  private final Reconciler reconciler;
  private final Prober prober;
  private final Joining joining;
  private final DelayedReplies delayedReplies;
  private final RepairTime time;
  private long lastSync;

  /**
   * The number of datagrams with digests or offers that are sent at a time. It is reduced while
   * there is no bandwidth left for the records that they lead to.
   */
  private int datagramsAtOnce = MAX_DATAGRAMS;

  private long askedForRest;
  private long askedForRestUntil = Long.MIN_VALUE;

  /** The handle where the next digests continue, because the last ones had no room for it. */
  private long cursor;

  /**
   * The handle of a member that wanted to begin a repair and had to be probed first; 0 for none.
   */
  private long unverifiedCaller;

  /**
   * The handle of the member that last sent a message of a repair. If that was recent, a repair
   * with it is under way.
   */
  private long partner;

  private long partnerHeard = Peer.NEVER;

  /** The members compared since the last repair began, and how many of them differed. */
  private int compared;

  private int different;

  AntiEntropy(
      Kernel kernel,
      RepliesToDeparted repliesToDeparted,
      Reconciler reconciler,
      Prober prober,
      Joining joining) {
    this.kernel = kernel;
    this.interval = kernel.config.syncInterval().toNanos();
    this.partitionHold = kernel.config.partitionHold();
    this.repliesToDeparted = repliesToDeparted;
    this.reconciler = reconciler;
    this.prober = prober;
    this.joining = joining;
    this.delayedReplies = new DelayedReplies(kernel, this::answerDelayed);
    this.time = new RepairTime(kernel, CHANGING_VIEW_INTERVALS * interval);
  }

  // Beginning

  /**
   * Begins a repair with a member if its view hash differs from this node's and rumors have had
   * time to spread. In a view that keeps changing, repairs begin less often, unless the views
   * differ so much that rumors alone will not make them equal.
   *
   * <p>Both sides send long answers, so each must have returned a nonce first. This node probes a
   * member that has not, so that it returns one. In a large cluster a pair meets only once in many
   * periods; if this node waited for that, there would be no repair at all.
   */
  void heard(long now, Peer peer) {
    time.heard(now, peer);
    boolean called = peer.isEchoed() && peer.handle == unverifiedCaller;
    if (peer.viewHash() == kernel.list.viewHash()
        || !peer.isActive()
        || !(called || isTime(now, peer))
        || !kernel.outbox.hasRoom(now)) {
      return;
    }
    if (!peer.isEchoed()) {
      prober.probeAgain(now, peer);
      return;
    }
    unverifiedCaller = 0;
    lastSync = now;
    compared = 0;
    different = 0;
    kernel.stats.add(Counter.SYNCS);
    if (kernel.signatures.budget().isExhaustedFor(now, peer)) {
      joining.askForMembers(now, peer); // its datagrams would be ignored
    } else {
      time.begins(now, peer);
      begin(now, peer);
    }
  }

  private boolean isTime(long now, Peer peer) {
    boolean isChanging = now - kernel.list.lastChange() < interval;
    if (isChanging && kernel.storm.isOn(now)) {
      return false; // CatchUp finds the differences with fewer bytes
    }
    return now - lastSync >= interval
        && !(peer.handle == partner && now - partnerHeard < interval)
        && (!isChanging || now - lastSync >= CHANGING_VIEW_INTERVALS * interval || isFarFromDone());
  }

  /**
   * Handles a message of a repair from a member that has not returned a nonce yet and therefore
   * gets no long answer. This node probes the member, and begins the repair itself once the member
   * has answered. In a cluster of thousands most pairs meet like this.
   */
  void requestedByUnverified(long now, Peer peer) {
    unverifiedCaller = peer.handle;
    prober.probeAgain(now, peer);
  }

  private boolean isFarFromDone() {
    return different >= MANY && different >= compared / DENSE;
  }

  /**
   * Sends the hashes of all buckets, or the digests at once if the view is small. This node's own
   * record goes first: the other member may not have it, and would then drop messages from an
   * unknown sender.
   */
  private void begin(long now, Peer to) {
    Update.Alive own = kernel.list.self().alive();
    int bits = HashTree.bits(kernel.list.activeCount());
    if (kernel.outbox.isSmall(to)) {
      bits = Math.min(bits, BITS_OF_SMALL);
    }
    if (bits == 0) {
      sendDigests(now, to, own, List.of(new Range(0, -1)));
      return;
    }
    long[] sums = kernel.list.sums(bits);
    List<Long> boxed = new ArrayList<>(sums.length);
    for (long sum : sums) {
      boxed.add(sum);
    }
    kernel.outbox.sendAll(now, to, List.of(own, new BucketHashes(bits, 0, boxed)), 2);
  }

  /** Answers the bucket hashes of a member with digests of the buckets that differ. */
  void bucketHashes(long now, Peer from, BucketHashes theirs) {
    rememberPartner(now, from);
    if (!kernel.outbox.hasRoom(now)) {
      return;
    }
    int bits = theirs.bits();
    long[] ours = kernel.list.sums(bits);
    List<Range> ranges = new ArrayList<>();
    int bucket = theirs.first();
    int end = theirs.first() + theirs.sums().size();
    while (bucket < end) {
      int begin = bucket;
      while (bucket < end && ours[bucket] != theirs.sums().get(bucket - theirs.first())) {
        bucket++;
      }
      if (bucket > begin) {
        ranges.add(
            new Range(HashTree.firstHandle(begin, bits), HashTree.lastHandle(bucket - 1, bits)));
      }
      bucket++;
    }
    sendDigests(now, from, null, ranges);
  }

  private void rememberPartner(long now, Peer from) {
    partner = from.handle;
    partnerHeard = now;
  }

  /**
   * Sends digests of these ranges, beginning where the last ones stopped, as far as the limit
   * allows.
   */
  private void sendDigests(long now, Peer to, Update.@Nullable Alive own, List<Range> ranges) {
    Digests digests = new Digests(kernel.list, kernel.outbox.room(to), datagramsAtOnce);
    if (own != null) {
      digests.put(own);
    }
    for (Range range : fromCursor(ranges)) {
      if (!digests.add(range.from, range.to)) {
        cursor = digests.stoppedAt();
        break;
      }
    }
    List<Message> messages = digests.messages();
    int sent = kernel.outbox.sendAll(now, to, messages, datagramsAtOnce);
    if (sent < messages.size() && messages.get(sent) instanceof Digest unsent) {
      cursor = unsent.from();
    }
  }

  private List<Range> fromCursor(List<Range> ranges) {
    List<Range> ahead = new ArrayList<>(ranges.size() + 1);
    List<Range> behind = new ArrayList<>();
    for (Range range : ranges) {
      if (Long.compareUnsigned(range.from, cursor) >= 0) {
        ahead.add(range);
      } else if (Long.compareUnsigned(range.to, cursor) < 0) {
        behind.add(range);
      } else {
        ahead.add(new Range(cursor, range.to));
        behind.add(new Range(range.from, cursor - 1));
      }
    }
    ahead.addAll(behind);
    return ahead;
  }

  // Answering

  /**
   * Handles a digest of a member: sends the member what it lacks, and asks for what this node
   * lacks.
   */
  void digest(long now, Peer from, Digest digest) {
    rememberPartner(now, from);
    Comparison comparison = compare(now, from);
    comparison.with(digest);
    compared += digest.entries().size();
    different += comparison.differences();
    applyComparison(now, from, comparison);
  }

  /**
   * Handles records that a member offers: applies or fetches those that are new here, and returns
   * their number.
   */
  int offer(long now, Peer from, Offer offer) {
    rememberPartner(now, from);
    Comparison comparison = compare(now, from);
    comparison.with(offer);
    applyComparison(now, from, comparison);
    return comparison.differences();
  }

  private Comparison compare(long now, Peer with) {
    return new Comparison(kernel, now, repliesToDeparted, runBytes(with));
  }

  /**
   * Returns the most bytes of state in one message to a member, with room for the rest of the
   * packet.
   */
  private int runBytes(Peer to) {
    return Math.min(Peer.STATE_RUMOR_BYTES, kernel.outbox.room(to) - PacketWriter.OVERHEAD);
  }

  /**
   * Acts on a comparison: applies what is new here, asks for missing records, and sends what the
   * other member lacks. A few differences are sent as records at once, many are offered first.
   * Members that the other one did not list are always offered, after their records: the other
   * member may know that they are gone, and can then say so.
   */
  private void applyComparison(long now, Peer to, Comparison comparison) {
    applyRaised(now, comparison.raised);
    for (Peer peer : comparison.toProbeAgain) {
      peer.probedAgain(now);
      prober.probeAgain(now, peer);
    }
    if (!kernel.outbox.isWithinCap(now)) {
      return; // the next repair finds the same differences
    }
    List<Message> messages = new ArrayList<>();
    Digests.slices(comparison.wanted, kernel.outbox.room(to))
        .forEach(slice -> messages.add(new Fetch(slice)));
    boolean hasRoom = kernel.outbox.hasRoom(now);
    for (Message news : comparison.news) {
      if (hasRoom || news instanceof Update.Left) { // a leave is small, and does not wait
        messages.add(news);
      }
    }
    List<DigestEntry> offered = new ArrayList<>(comparison.unlisted);
    if (hasRoom && comparison.offered() <= Comparison.FEW) {
      messages.addAll(comparison.records);
    } else {
      offered.addAll(comparison.outdated);
    }
    Digests.slices(offered, kernel.outbox.room(to)).stream()
        .limit((long) OFFERS_PER_PACKET * datagramsAtOnce)
        .forEach(slice -> messages.add(new Offer(slice)));
    answer(now, to, messages);
  }

  /**
   * Sends these messages, and names the zones that are cut off. If this node began the repair, a
   * ping follows that asks for the view hash.
   */
  private void answer(long now, Peer to, List<Message> messages) {
    if (!messages.isEmpty()) {
      messages.addAll(kernel.list.zones().describeUnreachable(now, partitionHold));
      Ping question = time.question(now, to);
      if (question != null) {
        messages.add(question);
      }
    }
    kernel.outbox.sendAll(now, to, messages, PACKETS_PER_ANSWER);
  }

  /**
   * Applies raised incarnations. A few are also spread as rumors; if there are many, the other
   * members find them by their own repairs.
   */
  private void applyRaised(long now, List<DigestEntry> raised) {
    for (DigestEntry entry : raised) {
      Peer peer = kernel.list.find(entry.handle());
      if (peer != null) {
        reconciler.raised(now, peer, entry.incarnation(), raised.size() <= Comparison.FEW);
      }
    }
  }

  /** Answers a member that asks for records. */
  void fetch(long now, Peer from, Fetch fetch) {
    rememberPartner(now, from);
    if (!kernel.outbox.hasRoom(now)) {
      datagramsAtOnce = Math.max(1, datagramsAtOnce / 2);
      delayedReplies.add(now, from, fetch);
      return;
    }
    answer(now, from, fetch);
  }

  /** Answers a request for records that had to wait for bandwidth, if there is bandwidth now. */
  void answerDelayed(long now) {
    DelayedReplies.Question question = delayedReplies.next(now);
    if (question != null && question.from().isActive()) {
      answer(now, question.from(), question.fetch());
    }
  }

  private void answer(long now, Peer from, Fetch fetch) {
    List<Message> answer = new ArrayList<>();
    for (DigestEntry asked : fetch.entries()) {
      if (answer.size() >= MAX_ANSWER) {
        break;
      }
      Peer peer = kernel.list.find(asked.handle());
      if (peer == null || !peer.isActive()) {
        Update.Left left = repliesToDeparted.leaveOf(asked.handle());
        if (left != null) {
          answer.add(left);
        }
      } else if (asked.stateVersion() < 0) {
        peer.addRecordTo(0, runBytes(from), answer);
      } else {
        if (asked.incarnation() != peer.incarnation()) {
          answer.add(peer.alive());
        }
        answer.addAll(peer.state.all(peer.handle, asked.stateVersion(), runBytes(from)));
      }
    }
    answer(now, from, answer);
    datagramsAtOnce =
        kernel.outbox.hasRoom(now)
            ? Math.min(MAX_DATAGRAMS, 2 * datagramsAtOnce)
            : Math.max(1, datagramsAtOnce / 2);
  }

  /**
   * Fetches the state that is missing before the state that a member sent, from the same member.
   */
  void fillGap(long now, Peer from, long handle) {
    Peer subject = kernel.list.find(handle);
    if (subject != null && kernel.outbox.hasRoom(now) && mayAskForRest(now, from, subject)) {
      kernel.outbox.send(now, from, null, new Fetch(List.of(Digests.entry(subject))));
    }
  }

  /**
   * Parts of a signed state that overtake each other leave a gap, and so does the next answer. If
   * more members answer than there is room for, they would push out each other's parts for ever. So
   * then one member at a time is asked.
   */
  private boolean mayAskForRest(long now, Peer from, Peer subject) {
    if (subject.state.resets().size() < VersionedState.MOST_RESETS) {
      return true;
    }
    if (now >= askedForRestUntil) {
      askedForRest = from.handle;
      askedForRestUntil = now + TURN_FOR_REST_NANOS;
    }
    return askedForRest == from.handle;
  }
}
