package io.gossip.swim.join;

import io.gossip.membership.AddressText;
import io.gossip.membership.Identity;
import io.gossip.swim.Merge;
import io.gossip.swim.Merge.Reason;
import io.gossip.swim.Phrases;
import io.gossip.swim.StreamEnd;
import io.gossip.swim.SwimStats;
import io.gossip.swim.SwimStats.Counter;
import io.gossip.swim.detect.IdConflictCheck;
import io.gossip.swim.detect.IdConflictCheck.OtherProcess;
import io.gossip.swim.detect.LocalMember;
import io.gossip.swim.kernel.Alarm;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.Streams;
import io.gossip.swim.kernel.Timers;
import io.gossip.swim.view.Peer;
import io.gossip.wire.JoinMessage.Busy;
import io.gossip.wire.JoinMessage.Join;
import io.gossip.wire.JoinMessage.JoinAccepted;
import io.gossip.wire.JoinMessage.JoinRefused;
import io.gossip.wire.JoinMessage.Page;
import io.gossip.wire.Message;
import io.gossip.wire.Proof;
import io.gossip.wire.RefusalReason;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Asks other nodes to accept this node, over one stream each. These are seeds, members that a busy
 * seed named, and processes with which {@link Introductions} has found a proof. Few are asked at
 * once, the others when an attempt has ended.
 */
public final class Joining implements Streams.Owner {

  /** The most attempts that are answered, or may still be answered soon. */
  private static final int MAX_AT_ONCE = 16;

  /** The most attempts of any kind. Where there is no host, an attempt lasts until its timeout. */
  private static final int MAX_ATTEMPTS = 64;

  /**
   * The time after which an address without a connection no longer keeps other addresses waiting.
   */
  private static final long SLOW_NANOS = 1_000_000_000L;

  /** For this time, each page gives an attempt more time, so that a view crosses a slow link. */
  private static final long PAGING_NANOS = 60_000_000_000L;

  private static final class Attempt {
    final Lead lead;
    final long nonce;
    final long since;
    final MergeCheck merge;
    final Alarm timeout;
    boolean isKnock;
    boolean isReached;
    boolean isConnected;

    Attempt(Lead lead, long nonce, long since, MergeCheck merge, Alarm timeout) {
      this.timeout = timeout;
      this.lead = lead;
      this.nonce = nonce;
      this.since = since;
      this.merge = merge;
    }

    boolean mayBeAnsweredSoon(long now) {
      return isConnected || now - since < SLOW_NANOS;
    }
  }

  /** A refusal because another process has the id of this node. */
  private record Conflict(Attempt attempt, long seed, JoinRefused refusal, long since) {}

  private final Kernel kernel;
  private final LocalMember self;
  private final IdConflictCheck idConflict;
  private final PageRequests pages;
  private final Map<Long, Attempt> attempts = new LinkedHashMap<>();
  private final Leads leads = new Leads();
  private final Alarm nextLead;
  private @Nullable Conflict conflict;

  /** The first refusal for the other process that seeds have named last, until a join succeeds. */
  private @Nullable Conflict firstConflict;

  public Joining(Kernel kernel, LocalMember self, IdConflictCheck idConflict) {
    this.kernel = kernel;
    this.self = self;
    this.nextLead = kernel.timers.alarm(Timers.Scope.ALWAYS, this::askWaiting);
    this.idConflict = idConflict;
    this.pages = new PageRequests(kernel, this::end);
  }

  /** Returns how many attempts are under way. */
  public int underWay() {
    return attempts.size();
  }

  public boolean owns(long stream) {
    return attempts.containsKey(stream);
  }

  /** Returns whether any attempt has a connection. */
  public boolean isConnected() {
    return attempts.values().stream().anyMatch(attempt -> attempt.isConnected);
  }

  /**
   * Returns whether an attempt may soon bring members. Those of the {@link SeedSearch} do not
   * count, because it repeats them without a gap while a seed is away.
   */
  public boolean expectsMembers(long now) {
    return attempts.values().stream()
        .anyMatch(attempt -> !attempt.isKnock && attempt.mayBeAnsweredSoon(now));
  }

  /** Returns whether a member has accepted this node, and has yet to send the rest of its view. */
  public boolean awaitsPages() {
    return pages.isAsking();
  }

  /** Returns whether this node takes part, knows no member at this address and does not ask it. */
  boolean mayAsk(InetSocketAddress address) {
    return takesPart()
        && kernel.list.activeAt(address) == null
        && !isAsked(address)
        && !leads.has(address);
  }

  // Beginning

  /** Asks at a current address of a seed, unless a member is known there. */
  void askSeed(long now, InetSocketAddress address, SeedContact contact) {
    ask(now, new Lead(address, contact, Join.SEED, Proof.NONE, false));
  }

  /** Asks at an address for the {@link SeedSearch}, which soon tries again if there is no room. */
  void knock(long now, InetSocketAddress address, SeedContact contact) {
    if (mayAsk(address) && hasRoom(now)) {
      open(now, new Lead(address, contact, Join.SEED, Proof.NONE, false)).isKnock = true;
    }
  }

  /** Asks the process with this handle, which has found a proof, unless it is a member already. */
  void askProven(long now, InetSocketAddress address, long process, Proof proof) {
    if (!isKnownElsewhere(process, address)) {
      ask(now, new Lead(address, null, process, proof, false));
    }
  }

  /** Asks a process that a source lists, and that has just answered at its address. */
  void askListed(long now, ListedProcess process, SeedContact contact) {
    ask(now, new Lead(process.address(), contact, process.handle(), Proof.NONE, false));
  }

  /** Asks a member for all members that it knows, as a joiner does. */
  public void askForMembers(long now, Peer member) {
    if (takesPart() && !isAsked(member.address()) && hasRoom(now)) {
      open(now, Lead.via(member.address(), member.handle));
    }
  }

  /** Asks now or when there is room. A node that is known already is not asked. */
  private void ask(long now, Lead lead) {
    if (lead.contact() != null && kernel.list.activeAt(lead.address()) != null) {
      lead.contact().markReachable();
    }
    if (!mayAsk(lead.address())) {
      return;
    }
    if (hasRoom(now)) {
      open(now, lead);
    } else {
      leads.add(lead, now);
      nextLead.notAfter(now + SLOW_NANOS);
    }
  }

  /** Asks the addresses that are due, as far as there is room. */
  private void askWaiting(long now) {
    for (Lead next; hasRoom(now) && (next = leads.takeDue(now)) != null; ) {
      if (!next.isAlternative() || kernel.list.activeCount() == 1) {
        ask(now, next);
      }
    }
    long due = leads.nextTry();
    nextLead.at(due <= now ? now + SLOW_NANOS : due);
  }

  private boolean hasRoom(long now) {
    int busy = 0;
    for (Attempt attempt : attempts.values()) {
      busy += attempt.mayBeAnsweredSoon(now) ? 1 : 0;
    }
    return busy < MAX_AT_ONCE && attempts.size() < MAX_ATTEMPTS;
  }

  private boolean isAsked(InetSocketAddress address) {
    for (Attempt attempt : attempts.values()) {
      if (attempt.lead.address().equals(address)) {
        return true;
      }
    }
    return false;
  }

  private boolean takesPart() {
    return !self.isLeaving() && !self.isInConflict();
  }

  private Attempt open(long now, Lead lead) {
    long stream = kernel.streams.next(this);
    Alarm timeout = kernel.timers.alarm(Timers.Scope.ALWAYS, then -> timedOut(then, stream));
    Attempt attempt =
        new Attempt(lead, kernel.random.nextLong(), now, new MergeCheck(now, kernel.list), timeout);
    attempts.put(stream, attempt);
    kernel.stats.add(Counter.JOINS_ATTEMPTED);
    timeout.at(now + kernel.config.joinTimeout().toNanos());
    kernel.streams.connect(stream, lead.address());
    return attempt;
  }

  // Going on

  @Override
  public void reached(long stream) {
    Attempt attempt = attempts.get(stream);
    if (attempt != null) {
      attempt.isReached = true;
    }
  }

  @Override
  public void connected(long now, long stream) {
    Attempt attempt = attempts.get(stream);
    if (attempt != null && self.isLeaving()) {
      end(now, stream);
    } else if (attempt != null) {
      List<Message> request = new ArrayList<>();
      request.add(new Join(attempt.nonce, isConnected(), attempt.lead.via()));
      attempt.isConnected = true;
      kernel.list.self().addRecordTo(0, Peer.STATE_RUMOR_BYTES, request);
      kernel.outbox.frame(now, stream, request);
    }
  }

  /** Handles the acceptance by a member: this node asks it for the members of the cluster. */
  public void accepted(long now, long stream, long by, JoinAccepted answer) {
    Attempt attempt = attempts.get(stream);
    if (attempt == null || attempt.nonce != answer.nonce()) {
      kernel.stats.drop(SwimStats.Drop.UNEXPECTED);
      return;
    }
    SeedContact contact = attempt.lead.contact();
    if (by == kernel.list.self().handle) {
      if (contact != null) {
        contact.answeredByThisNode(now, attempt.lead.address());
      }
      end(now, stream);
      return;
    }
    if (contact != null) {
      contact.answeredByMember(now, attempt.lead.address());
      contact.answeredBy(by);
    }
    conflict = null;
    firstConflict = null;
    kernel.stats.add(Counter.JOINS_ACCEPTED);
    if (attempt.lead.proof() != Proof.NONE) {
      boolean bySeed = attempt.lead.proof() == Proof.SEED;
      kernel.output.merged(
          new Merge(attempt.lead.address(), bySeed ? Reason.COMMON_SEED : Reason.COMMON_MEMBER));
    }
    if (isKnownElsewhere(by, attempt.lead.address())) {
      reportIfMerge(attempt, by, List.of());
      end(now, stream); // a virtual address: repair compares the views
    } else {
      pages.add(
          now,
          stream,
          new PageRequests.Source(by, answer.members(), contact != null, attempt.merge));
    }
  }

  private boolean isKnownElsewhere(long handle, InetSocketAddress address) {
    Peer known = kernel.list.find(handle);
    return known != null && known.isActive() && !known.address().equals(address);
  }

  /** Handles a frame with a page, before its members are applied. */
  public void pageArrived(long now, long stream, long sender, List<Message> frame) {
    Attempt attempt = attempts.get(stream);
    if (attempt != null) {
      reportIfMerge(attempt, sender, frame);
      attempts.values().forEach(each -> each.merge.membersArrived(now));
    }
  }

  private void reportIfMerge(Attempt attempt, long seed, List<Message> page) {
    if (attempt.lead.contact() != null && attempt.merge.decide(seed, page)) {
      kernel.output.merged(new Merge(attempt.lead.address(), Reason.OWN_SEED));
    }
  }

  /** Handles a page whose members have been applied, and asks for the next one. */
  public void page(long now, long stream, Page page) {
    Attempt attempt = attempts.get(stream);
    if (attempt == null) {
      kernel.stats.drop(SwimStats.Drop.UNEXPECTED);
      return;
    }
    if (now - attempt.since < PAGING_NANOS) {
      attempt.timeout.at(now + kernel.config.joinTimeout().toNanos());
    }
    pages.applied(now, stream, page);
  }

  public void refused(long now, long stream, long by, JoinRefused refusal) {
    Attempt attempt = attempts.get(stream);
    if (attempt == null || attempt.nonce != refusal.nonce()) {
      kernel.stats.drop(SwimStats.Drop.UNEXPECTED);
      return;
    }
    end(now, stream);
    if (self.isLeaving()) {
      return; // a new generation would bring this node back
    }
    reportProblem(attempt, Phrases.REFUSED + refusal.detail());
    if (refusal.reason() == RefusalReason.FUTURE_GENERATION) {
      self.refusedAsFuture();
    } else if (refusal.reason() == RefusalReason.FAMILY) {
      // A machine that has both families is accepted at the address that the seed announces.
      InetSocketAddress announced = AddressText.atEndOf(refusal.detail());
      if (announced != null && attempt.lead.via() != by) {
        ask(now, Lead.via(announced, by));
      }
    }
    if (kernel.signatures.areRequired()) {
      // The refusal of one seed does not stop this node: the other seeds are asked as well.
      if (refusal.reason() == RefusalReason.STALE_GENERATION
          && !self.isFuture(now, refusal.generation())) {
        self.renewWithoutConflict(now, refusal.generation());
      }
    } else if (refusal.reason() == RefusalReason.CONFLICT) {
      conflict = new Conflict(attempt, by, refusal, now);
      if (firstConflict == null || firstConflict.refusal.generation() != refusal.generation()) {
        firstConflict = conflict;
      }
      giveWayIfNoAnswerIsAwaited(now);
    } else if (refusal.reason() == RefusalReason.STALE_GENERATION
        && !self.isFuture(now, refusal.generation())) {
      self.renew(now, refusal.generation(), attempt.lead.address());
      if (!self.isInConflict()) {
        ask(now, attempt.lead);
      }
    }
  }

  /** Another seed may still accept this node, but one that is silent must not keep it asking. */
  private void giveWayIfNoAnswerIsAwaited(long now) {
    Conflict last = conflict;
    if (last != null && !awaitsOtherAnswer()) {
      conflict = null;
      boolean isFresh = now - last.since <= kernel.config.joinTimeout().toNanos();
      if (isFresh && (kernel.list.activeCount() == 1 || isLeftUndecided(last))) {
        giveWay(last.attempt, last.seed, last.refusal);
      }
    }
  }

  /**
   * Returns whether a seed has named the same newer process for a long time. Other members of this
   * node's view would join that seed and compare the two records, unless they are refused as well.
   */
  private boolean isLeftUndecided(Conflict last) {
    return firstConflict != null
        && last.attempt.lead.contact() != null
        && last.refusal.generation() > kernel.list.self().member.generation()
        && last.since - firstConflict.since > kernel.config.joinTimeout().toNanos();
  }

  /** The search always has an attempt under way at a seed whose host is silent. */
  private boolean awaitsOtherAnswer() {
    return attempts.values().stream().anyMatch(attempt -> attempt.isConnected || !attempt.isKnock);
  }

  /** The seed names the address of the other process, unless it is that process itself. */
  private void giveWay(Attempt attempt, long seed, JoinRefused refusal) {
    InetSocketAddress named = AddressText.atEndOf(refusal.detail());
    long generation = refusal.generation();
    if (named == null) {
      idConflict.giveWayTo(new OtherProcess(seed, generation, attempt.lead.address()));
    } else {
      long handle = new Identity(kernel.list.self().member.id(), generation).handle();
      idConflict.giveWayTo(new OtherProcess(handle, generation, named));
    }
  }

  public void busy(long now, long stream, long by, Busy busy) {
    Attempt attempt = attempts.get(stream);
    if (attempt == null || attempt.nonce != busy.nonce()) {
      kernel.stats.drop(SwimStats.Drop.UNEXPECTED);
      return;
    }
    end(now, stream);
    reportProblem(attempt, "busy");
    if (attempt.lead.contact() != null) {
      attempt.lead.contact().answeredBy(by);
    }
    for (InetSocketAddress address : busy.alternatives()) {
      long pause = kernel.random.nextLong(kernel.config.joinRetryInitial().toNanos());
      leads.add(new Lead(address, null, by, Proof.NONE, true), now + pause);
    }
    askWaiting(now);
  }

  // Ending

  /** Tells the seeds that are being asked that this node leaves. They are not in its view yet. */
  public void leave(long now) {
    attempts.forEach((stream, attempt) -> {
      if (attempt.isConnected) {
        kernel.outbox.frame(now, stream, List.of(kernel.list.self().left()));
      }
    });
  }

  /** Handles a seed that has refused the stream itself, before it read the request. */
  public void declined(long now, long stream, String reason) {
    Attempt attempt = remove(now, stream);
    if (attempt != null) {
      reportProblem(attempt, reason);
      askWaiting(now);
    }
  }

  @Override
  public void closed(long now, long stream, StreamEnd end) {
    Attempt attempt = remove(now, stream);
    if (attempt != null) {
      if (end == StreamEnd.REFUSED) {
        reportProblem(attempt, "connection refused");
      } else if (attempt.isConnected || end == StreamEnd.CLOSED) {
        reportProblem(attempt, Phrases.CLOSED + " before the join was complete");
      } else {
        reportProblem(attempt, "no connection");
      }
      askWaiting(now);
      giveWayIfNoAnswerIsAwaited(now);
    }
  }

  void timedOut(long now, long stream) {
    Attempt attempt = attempts.get(stream);
    if (attempt != null) {
      end(now, stream);
      reportProblem(attempt, "no answer within " + kernel.config.joinTimeout().toMillis() + " ms");
      giveWayIfNoAnswerIsAwaited(now);
    }
  }

  private void end(long now, long stream) {
    remove(now, stream);
    kernel.streams.close(stream);
    askWaiting(now);
  }

  private @Nullable Attempt remove(long now, long stream) {
    pages.forget(stream);
    Attempt attempt = attempts.remove(stream);
    if (attempt == null) {
      return null;
    }
    attempt.timeout.cancel();
    SeedContact contact = attempt.lead.contact();
    if (contact != null) {
      contact.attemptEnded(
          now,
          attempt.lead.address(),
          attempt.isReached || attempt.isConnected,
          kernel.config.joinRetryMax().toNanos());
    }
    return attempt;
  }

  private void reportProblem(Attempt attempt, String problem) {
    kernel.stats.add(Counter.JOINS_FAILED);
    SeedContact contact = attempt.lead.contact();
    if (contact != null) {
      contact.failed(problem);
    }
  }
}
