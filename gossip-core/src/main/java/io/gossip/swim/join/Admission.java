package io.gossip.swim.join;

import io.gossip.membership.AddressText;
import io.gossip.membership.MemberStatus;
import io.gossip.swim.SwimStats;
import io.gossip.swim.SwimStats.Counter;
import io.gossip.swim.detect.MemberRecords;
import io.gossip.swim.detect.Reconciler;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.ReachCheck;
import io.gossip.swim.view.Peer;
import io.gossip.swim.view.Tombstones;
import io.gossip.wire.JoinMessage.Busy;
import io.gossip.wire.JoinMessage.Join;
import io.gossip.wire.JoinMessage.JoinAccepted;
import io.gossip.wire.JoinMessage.JoinRefused;
import io.gossip.wire.Limits;
import io.gossip.wire.Message;
import io.gossip.wire.RefusalReason;
import io.gossip.wire.Update;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The seed's side of a join. The seed pings a joiner at the address that it announces, and accepts
 * it once it has answered. Only then does the joiner get the members, page by page at its own pace.
 * The number of joins at a time is limited; further joiners are sent to other members.
 */
final class Admission {

  private static final long REACH_NANOS = 1_000_000_000L;

  private static final String STRANGER =
      "this node does not know the member that has named its address, so the address may have gone"
          + " to another cluster. If the two belong together, add one to gossip.seeds of the other";

  private static final String UNLISTED =
      "this member finds no entry of your node in its own table of seeds. If your database is a copy"
          + " of another environment's, that is right, and the copied rows expire in two minutes."
          + " Otherwise let both nodes use the same table, and write to it";

  /** A joiner that has a stream to this node. */
  private static final class Joiner {
    final Join request;
    final Update.Alive record;
    final List<Update> state;

    /**
     * The known member with the same id, which is pinged to see whether it is still alive; {@code
     * null} if there is no doubt.
     */
    @Nullable Peer otherProcess;

    @Nullable ReachCheck check;
    boolean admitted;

    /** Whether the joiner gets all members, not just a few. */
    boolean getsAllMembers;

    /** When the joiner asked for the first page. */
    long pagedSince;

    /** Whether the joiner has asked for a page that is not sent yet. */
    boolean waitsForPage;

    Joiner(Join request, Update.Alive record, List<Update> state) {
      this.request = request;
      this.record = record;
      this.state = state;
    }
  }

  private final Joins.Listener listener;
  private final Kernel kernel;
  private final JoinRules rules;
  private final EntryCheck entries;
  private final MemberRecords records;
  private final Reconciler reconciler;
  private final Pages pages;
  private final Map<Long, Joiner> joiners = new LinkedHashMap<>();

  Admission(
      Kernel kernel,
      Joins.Listener listener,
      SeedList seeds,
      JoinRules rules,
      EntryCheck entries,
      MemberRecords records,
      Reconciler reconciler) {
    this.kernel = kernel;
    this.listener = listener;
    this.rules = rules;
    this.entries = entries;
    this.records = records;
    this.reconciler = reconciler;
    this.pages = new Pages(kernel, seeds);
  }

  /** Handles a request to join. */
  void requested(
      long now, long stream, long sender, Join join, Update.Alive record, List<Update> state) {
    if (sender == kernel.list.self().handle) {
      kernel.outbox.frame(
          now, stream, List.of(new JoinAccepted(join.nonce(), kernel.list.activeCount())));
      return;
    }
    if (owns(stream)) {
      kernel.stats.drop(SwimStats.Drop.UNEXPECTED);
      return;
    }
    if (!rules.belongs(join)) { // before a Busy, which would name other members
      refuse(now, stream, new JoinRefused(join.nonce(), RefusalReason.STRANGER, 0, STRANGER));
      return;
    }
    Joiner joiner = new Joiner(join, record, state);
    if (entries.lacksEntry(now, join, record.handle())) {
      entries.await(
          now,
          stream,
          record.handle(),
          (then, isListed) -> {
            if (isListed) {
              serve(then, stream, joiner);
            } else {
              refuse(
                  then, stream, new JoinRefused(join.nonce(), RefusalReason.STRANGER, 0, UNLISTED));
            }
          });
    } else {
      serve(now, stream, joiner);
    }
  }

  private void serve(long now, long stream, Joiner joiner) {
    if (joiners.size() >= kernel.config.maxJoins()
        || !kernel.signatures.budget().allowsCheck()
        || !pages.hasRoom(now)
        || isSentOn(now, stream, joiner.record)) {
      kernel.outbox.frame(now, stream, List.of(new Busy(joiner.request.nonce(), alternatives())));
      kernel.stats.add(Counter.JOINERS_REFUSED);
      return;
    }
    joiners.put(stream, joiner);
    if (refuseAtOnce(now, stream, joiner)) {
      return;
    }
    kernel.output.askedToJoin(stream);
    check(now, stream, joiner);
  }

  /** This node cannot admit its own successor, but another member can. */
  private boolean isSentOn(long now, long stream, Update.Alive record) {
    return rules.isSuccessor(now, stream, record) && !alternatives().isEmpty();
  }

  private boolean refuseAtOnce(long now, long stream, Joiner joiner) {
    JoinRules.Refusal refusal = rules.check(now, stream, joiner.record);
    if (refusal != null) {
      long own =
          refusal.reason() == RefusalReason.CONFLICT ? kernel.list.self().member.generation() : 0;
      refuse(now, stream, refusal.reason(), own, refusal.detail());
      return true;
    }
    return refuseOtherKey(now, stream, joiner) || refuseIdInUse(now, stream, joiner);
  }

  /**
   * Refuses a joiner that has another key than the known member with its id. If that member seems
   * to be alive, it is pinged first, because it may just have been killed.
   */
  private boolean refuseOtherKey(long now, long stream, Joiner joiner) {
    Peer known = kernel.list.find(joiner.record.id());
    if (known == null || kernel.signatures.admits(joiner.record, known)) {
      return false;
    }
    if (known.isActive()) {
      joiner.otherProcess = known;
      return false;
    }
    refuse(now, stream, RefusalReason.IDENTITY, 0, "this id is reserved for another key");
    return true;
  }

  /**
   * Refuses a joiner if a newer process with its id was known here. If the known process has the
   * same or a newer generation, is active and has another address, it is pinged first. If it does
   * not answer, the joiner only needs a higher generation.
   */
  private boolean refuseIdInUse(long now, long stream, Joiner joiner) {
    Update.Alive record = joiner.record;
    long ended = kernel.tombstones.endedGeneration(record.id());
    if (ended > record.generation()) {
      refuseStale(now, stream, ended);
      return true;
    }
    Peer known = kernel.list.find(record.id());
    if (known == null || known.member.generation() < record.generation()) {
      return false;
    }
    boolean elsewhere = !known.address().equals(record.address());
    if (known.member.generation() == record.generation() && !elsewhere) {
      return false;
    }
    if (known.isActive() && elsewhere) {
      joiner.otherProcess = known;
      return false;
    }
    refuseStale(now, stream, known.member.generation());
    return true;
  }

  /** Pings the other process with the id of the joiner, if there is one, or else the joiner. */
  private void check(long now, long stream, Joiner joiner) {
    Peer other = joiner.otherProcess;
    if (other == null || other.address().equals(joiner.record.address())) {
      joiner.check =
          ReachCheck.begin(
              kernel,
              now,
              joiner.record,
              REACH_NANOS,
              (then, isReached) -> checked(then, stream, joiner, isReached));
    } else {
      joiner.check =
          ReachCheck.begin(
              kernel,
              now,
              other.alive(),
              REACH_NANOS,
              (then, isAlive) -> checkedOther(then, stream, joiner, other, isAlive));
    }
  }

  private void checked(long now, long stream, Joiner joiner, boolean isReached) {
    if (isReached) {
      admit(now, stream, joiner);
    } else {
      String detail =
          "no node with your id answers at "
              + AddressText.of(joiner.record.address())
              + ", over UDP or TCP: set gossip.advertise.host to where others reach it, or open the"
              + " port in the firewall";
      refuse(now, stream, RefusalReason.UNREACHABLE, 0, detail);
    }
  }

  private void checkedOther(long now, long stream, Joiner joiner, Peer other, boolean isAlive) {
    if (other.address().equals(joiner.record.address())) {
      check(now, stream, joiner); // it is the joiner itself, whose new address is known by now
    } else if (isAlive) {
      String detail = other.member.id() + " is alive at " + AddressText.of(other.address());
      refuse(now, stream, RefusalReason.CONFLICT, other.member.generation(), detail);
    } else {
      refuseStale(now, stream, other.member.generation());
    }
  }

  private void admit(long now, long stream, Joiner joiner) {

    // Not earlier: a node that is alone may take an address of the joiner's family meanwhile.
    JoinRules.Refusal refusal = rules.checkFamily(stream, joiner.record);
    if (refusal != null) {
      entries.exempt(now, joiner.record.handle()); // it asks again, at the other address
      refuse(now, stream, refusal.reason(), 0, refusal.detail());
      return;
    }
    joiner.admitted = true;
    kernel.stats.add(Counter.JOINERS_ACCEPTED);

    long hashBefore = kernel.list.viewHash();
    Peer peer = records.apply(now, joiner.record, true);
    List<Message> answer = new ArrayList<>();
    if (peer != null) {
      if (!peer.address().equals(joiner.record.address())) {
        answer.add(peer.alive()); // a process with the same id and generation has just joined
      }
      peer.setEchoed(true);
      peer.heard(now);
      records.takesAddress(now, peer);
      for (int i = 0; i < joiner.state.size(); i++) {
        reconciler.apply(now, joiner.state.get(i), true);
      }
      if (kernel.list.viewHash() != hashBefore) {
        boolean asSeed = pages.isSeed() || joiner.request.via() == Join.SEED;
        listener.admitted(now, peer, asSeed, joiner.request.isAdditional());
      }
    } else {
      addDeath(joiner, answer);
    }
    answer.add(new JoinAccepted(joiner.request.nonce(), kernel.list.activeCount()));
    kernel.outbox.frame(now, stream, answer);
  }

  /**
   * Tells a joiner that it is dead in this node's view. The joiner then refutes that and is a
   * member again.
   */
  private void addDeath(Joiner joiner, List<Message> answer) {
    Peer held = kernel.list.find(joiner.record.handle());
    if (held != null && held.status() == MemberStatus.DEAD) {
      answer.add(new Update.Dead(held.handle, held.incarnation(), List.of()));
    } else {
      Tombstones.Tombstone end = kernel.tombstones.find(joiner.record.handle());
      if (end != null && end.status() == MemberStatus.DEAD) {
        answer.add(new Update.Dead(end.handle(), end.incarnation(), List.of()));
      }
    }
  }

  /** Handles a request for a page of members. Only joiners that were accepted get one. */
  void pageRequested(long now, long stream, long after) {
    Joiner joiner = joiners.get(stream);
    if (joiner == null || !joiner.admitted || joiner.waitsForPage) {
      kernel.stats.drop(SwimStats.Drop.UNEXPECTED);
      return;
    }
    if (after == 0) {
      joiner.getsAllMembers = pages.hasRoomForWholeView(now);
      joiner.pagedSince = now;
    }
    if (joiner.getsAllMembers) {
      page(now, stream, after);
    } else {
      sendPage(now, stream, pages.sample(now));
    }
  }

  /** Sends the joiner the page that it waits for, now or when the bandwidth for pages allows it. */
  void page(long now, long stream, long after) {
    Joiner joiner = joiners.get(stream);
    if (joiner != null) {
      long next = pages.nextAt(now);
      joiner.waitsForPage = next > now;
      if (joiner.waitsForPage) {
        kernel.timers.whileMember(next, then -> page(then, stream, after));
      } else {
        sendPage(now, stream, pages.page(now, after, joiner.pagedSince));
      }
    }
  }

  /** The pages of a seed must leave it the bandwidth to tell the others of the joiners. */
  private void sendPage(long now, long stream, List<Message> page) {
    page.addAll(kernel.list.zones().describeUnreachable(now, kernel.config.partitionHold()));
    if (pages.isSeed()) {
      kernel.outbox.frameOutsideCap(stream, page);
    } else {
      kernel.outbox.frame(now, stream, page);
    }
  }

  /** Notes that this node starts. */
  void begin(long now) {
    pages.begin(now);
  }

  /** Returns whether a joiner uses this stream. */
  boolean owns(long stream) {
    return joiners.containsKey(stream) || entries.owns(stream);
  }

  /** Returns the number of joiners that are being served. */
  int underWay() {
    return joiners.size();
  }

  /** Ends the join on this stream if it is that of this process, and returns whether it was. */
  boolean withdraw(long stream, long handle) {
    Joiner joiner = joiners.get(stream);
    return entries.withdraw(stream, handle)
        || (joiner != null && joiner.record.handle() == handle && remove(stream) != null);
  }

  void closed(long stream) {
    entries.closed(stream);
    remove(stream);
  }

  private @Nullable Joiner remove(long stream) {
    Joiner joiner = joiners.remove(stream);
    if (joiner != null && joiner.check != null) {
      joiner.check.cancel();
    }
    return joiner;
  }

  private List<InetSocketAddress> alternatives() {
    List<Peer> peers = kernel.selector.pick(Limits.ALTERNATIVES, peer -> peer.isEchoed());
    List<InetSocketAddress> addresses = new ArrayList<>(peers.size());
    for (int i = 0; i < peers.size(); i++) {
      addresses.add(peers.get(i).address());
    }
    return addresses;
  }

  private void refuseStale(long now, long stream, long generation) {
    refuse(
        now,
        stream,
        RefusalReason.STALE_GENERATION,
        generation,
        "generation " + generation + " of this id was here before");
  }

  private void refuse(long now, long stream, RefusalReason reason, long generation, String detail) {
    Joiner joiner = remove(stream);
    if (joiner != null) {
      refuse(now, stream, new JoinRefused(joiner.request.nonce(), reason, generation, detail));
    }
  }

  private void refuse(long now, long stream, JoinRefused refusal) {
    kernel.stats.add(Counter.JOINERS_REFUSED);
    kernel.outbox.frame(now, stream, List.of(refusal));
    kernel.output.close(stream);
  }
}
