package io.gossip.swim.join;

import io.gossip.membership.AddressText;
import io.gossip.swim.Phrases;
import io.gossip.swim.StreamEnd;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.SwimStats;
import io.gossip.swim.SwimStats.Counter;
import io.gossip.swim.members.EngineContext;
import io.gossip.swim.members.MembershipList;
import io.gossip.swim.members.Peer;
import io.gossip.swim.members.Streams;
import io.gossip.swim.members.Timers;
import io.gossip.swim.suspicion.LocalMember;
import io.gossip.swim.transmit.Outbox;
import io.gossip.swim.transmit.Signatures;
import io.gossip.wire.Message;
import io.gossip.wire.Message.Busy;
import io.gossip.wire.Message.Join;
import io.gossip.wire.Message.JoinRefused;
import io.gossip.wire.Message.Page;
import io.gossip.wire.Message.PageRequest;
import io.gossip.wire.RefusalReason;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Asks other nodes to accept this node, over one stream each. These are seeds, members that a busy
 * seed named, and members that were found at the address of a departed one. Few are asked at once,
 * the others when an attempt has ended.
 */
public final class Joining implements Streams.Owner {

  /** The most attempts that are answered, or may still be answered soon. */
  private static final int MAX_AT_ONCE = 16;

  /** The most attempts of any kind. Where there is no host, an attempt lasts until its timeout. */
  private static final int MAX_ATTEMPTS = 64;

  /** The most addresses that wait for their turn. Others are asked the next time. */
  private static final int MAX_WAITING = 1_024;

  /**
   * The time after which an address without a connection no longer keeps other addresses waiting.
   */
  private static final long SLOW_NANOS = 1_000_000_000L;

  /** The least time between two attempts that are caused by packets of unknown senders. */
  private static final long MISADDRESSED_PAUSE_NANOS = 1_000_000_000L;

  /** An attempt, or an address that waits for one. */
  private record Attempt(
      long nonce,
      InetSocketAddress address,
      @Nullable SeedContact contact,
      long since,
      boolean connected) {}

  private final SwimConfig config;
  private final LocalMember self;
  private final MembershipList list;
  private final Signatures signatures;
  private final Streams streams;
  private final Outbox outbox;
  private final Timers timers;
  private final RandomGenerator random;
  private final SwimStats stats;
  private final Map<Long, Attempt> attempts = new LinkedHashMap<>();
  private final Map<InetSocketAddress, Attempt> waiting = new LinkedHashMap<>();

  private long misaddressedAt = -MISADDRESSED_PAUSE_NANOS;

  public Joining(
      EngineContext context,
      LocalMember self,
      Signatures signatures,
      Streams streams,
      Outbox outbox) {
    this.config = context.config();
    this.self = self;
    this.list = context.list();
    this.signatures = signatures;
    this.streams = streams;
    this.outbox = outbox;
    this.timers = context.timers();
    this.random = context.random();
    this.stats = context.stats();
  }

  /** Returns how many attempts are under way. */
  public int underWay() {
    return attempts.size();
  }

  public boolean owns(long stream) {
    return attempts.containsKey(stream);
  }

  // Beginning

  /** Tries an address that a busy seed named. */
  void tryAlternative(long now, InetSocketAddress address) {
    if (list.activeCount() == 1) {
      ask(now, address, null);
    }
  }

  /**
   * Handles a ping from a node that takes this one for the previous process at its address. If this
   * node is alone, it asks that node to accept it, whatever its seeds are. Because addresses can be
   * forged, there is only one such attempt at a time, and none while a seed is answering.
   */
  public void pingedForPreviousProcess(long now, InetSocketAddress from) {
    if (list.activeCount() > 1 || now - misaddressedAt < MISADDRESSED_PAUSE_NANOS) {
      return;
    }
    for (Attempt attempt : attempts.values()) {
      if (attempt.connected || attempt.contact == null) {
        return;
      }
    }
    misaddressedAt = now;
    ask(now, from, null);
  }

  /** Asks a member for all members that it knows, as a joiner does. */
  public void askForMembers(long now, InetSocketAddress address) {
    if (!isAsked(address) && hasRoom(now)) {
      open(now, address, null);
    }
  }

  /**
   * Asks the node at this address to accept this one, now or when there is room. A node that is
   * known already is not asked.
   *
   * @param contact the seed that has this address; {@code null} for none
   */
  public void ask(long now, InetSocketAddress address, @Nullable SeedContact contact) {
    if (list.activeAt(address) != null) {
      if (contact != null) {
        contact.markReachable();
      }
    } else if (!isAsked(address) && !waiting.containsKey(address)) {
      if (hasRoom(now)) {
        open(now, address, contact);
      } else if (waiting.size() < MAX_WAITING) {
        if (waiting.isEmpty()) {
          timers.always(now + SLOW_NANOS, this::tick);
        }
        waiting.put(address, new Attempt(0, address, contact, now, false));
      }
    }
  }

  /** Asks the addresses that wait, as far as there is room. */
  void tick(long now) {
    askWaiting(now);
    if (!waiting.isEmpty()) {
      timers.always(now + SLOW_NANOS, this::tick);
    }
  }

  private void askWaiting(long now) {
    while (!waiting.isEmpty() && hasRoom(now)) {
      Iterator<Attempt> first = waiting.values().iterator();
      Attempt next = first.next();
      first.remove();
      ask(now, next.address, next.contact);
    }
  }

  private boolean hasRoom(long now) {
    int busy = 0;
    for (Attempt attempt : attempts.values()) {
      busy += attempt.connected || now - attempt.since < SLOW_NANOS ? 1 : 0;
    }
    return busy < MAX_AT_ONCE && attempts.size() < MAX_ATTEMPTS;
  }

  private boolean isAsked(InetSocketAddress address) {
    for (Attempt attempt : attempts.values()) {
      if (attempt.address.equals(address)) {
        return true;
      }
    }
    return false;
  }

  private void open(long now, InetSocketAddress address, @Nullable SeedContact contact) {
    if (self.isLeaving() || self.isInConflict()) {
      return;
    }
    long stream = streams.next(this);
    attempts.put(stream, new Attempt(random.nextLong(), address, contact, now, false));
    stats.add(Counter.JOINS_ATTEMPTED);
    timers.always(now + config.joinTimeout().toNanos(), then -> timedOut(then, stream));
    streams.connect(stream, address);
  }

  // Going on

  @Override
  public void connected(long now, long stream) {
    Attempt attempt = attempts.get(stream);
    if (attempt != null) {
      boolean isAdditional = attempts.values().stream().anyMatch(Attempt::connected);
      attempts.put(
          stream,
          new Attempt(attempt.nonce, attempt.address, attempt.contact, attempt.since, true));
      List<Message> request = new ArrayList<>();
      request.add(new Join(attempt.nonce, isAdditional));
      list.self().addRecordTo(0, Peer.STATE_RUMOR_BYTES, request);
      outbox.frame(now, stream, request);
    }
  }

  /** Handles the acceptance by a member: this node asks it for the members of the cluster. */
  public void accepted(long now, long stream, long nonce, long by) {
    Attempt attempt = attempts.get(stream);
    if (attempt == null || attempt.nonce != nonce) {
      stats.drop(SwimStats.Drop.UNEXPECTED);
      return;
    }
    SeedContact contact = attempt.contact;
    if (by == list.self().handle) {
      if (contact != null) {
        contact.answeredByThisNode(now, attempt.address);
      }
      end(now, stream);
      return;
    }
    if (contact != null) {
      contact.answeredByMember(now, attempt.address);
    }
    stats.add(Counter.JOINS_ACCEPTED);
    if (isKnownElsewhere(by, attempt.address)) {
      end(now, stream); // a virtual address: repair compares the views
    } else {
      outbox.frame(now, stream, List.of(new PageRequest(0)));
    }
  }

  private boolean isKnownElsewhere(long handle, InetSocketAddress address) {
    Peer known = list.find(handle);
    return known != null && known.isActive() && !known.address().equals(address);
  }

  /** Handles a page whose members have been applied, and asks for the next one. */
  public void page(long now, long stream, Page page) {
    if (!attempts.containsKey(stream)) {
      stats.drop(SwimStats.Drop.UNEXPECTED);
    } else if (page.last() == 0) {
      end(now, stream);
    } else {
      outbox.frame(now, stream, List.of(new PageRequest(page.last())));
    }
  }

  public void refused(long now, long stream, JoinRefused refusal) {
    Attempt attempt = attempts.get(stream);
    if (attempt == null || attempt.nonce != refusal.nonce()) {
      stats.drop(SwimStats.Drop.UNEXPECTED);
      return;
    }
    end(now, stream);
    if (self.isLeaving()) {
      return; // a new generation would bring this node back
    }
    reportProblem(attempt, Phrases.REFUSED + refusal.detail());
    if (refusal.reason() == RefusalReason.FUTURE_GENERATION) {
      self.refusedAsFuture();
    }
    if (signatures.areRequired()) {
      // The refusal of one seed does not stop this node: the other seeds are asked as well.
      if (refusal.reason() == RefusalReason.STALE_GENERATION
          && !self.isFuture(now, refusal.generation())) {
        self.renewWithoutConflict(now, refusal.generation());
      }
    } else if (refusal.reason() == RefusalReason.CONFLICT) {
      // If there are other members, they see from the two records which process is newer.
      if (list.activeCount() == 1) {
        // The seed names the address of the other process, unless it is that process itself.
        self.conflict(
            Objects.requireNonNullElse(AddressText.atEndOf(refusal.detail()), attempt.address));
      }
    } else if (refusal.reason() == RefusalReason.STALE_GENERATION
        && !self.isFuture(now, refusal.generation())) {
      self.renew(now, refusal.generation(), attempt.address);
      if (!self.isInConflict()) {
        ask(now, attempt.address, attempt.contact);
      }
    }
  }

  public void busy(long now, long stream, Busy busy) {
    Attempt attempt = attempts.get(stream);
    if (attempt == null || attempt.nonce != busy.nonce()) {
      stats.drop(SwimStats.Drop.UNEXPECTED);
      return;
    }
    end(now, stream);
    reportProblem(attempt, "busy");
    for (InetSocketAddress alternative : busy.alternatives()) {
      timers.always(
          now + random.nextLong(config.joinRetryInitial().toNanos()),
          then -> tryAlternative(then, alternative));
    }
  }

  // Ending

  /** Handles a seed that has refused the stream itself, before it read the request. */
  public void declined(long now, long stream, String reason) {
    Attempt attempt = attempts.remove(stream);
    if (attempt != null) {
      reportProblem(attempt, reason);
      askWaiting(now);
    }
  }

  @Override
  public void closed(long now, long stream, StreamEnd end) {
    Attempt attempt = attempts.remove(stream);
    if (attempt != null) {
      if (end == StreamEnd.REFUSED) {
        reportProblem(attempt, "connection refused");
      } else if (attempt.connected || end == StreamEnd.CLOSED) {
        reportProblem(attempt, Phrases.CLOSED + " before the join was complete");
      } else {
        reportProblem(attempt, "no connection");
      }
      askWaiting(now);
    }
  }

  void timedOut(long now, long stream) {
    Attempt attempt = attempts.get(stream);
    if (attempt != null) {
      end(now, stream);
      reportProblem(attempt, "no answer within " + config.joinTimeout().toMillis() + " ms");
    }
  }

  private void end(long now, long stream) {
    attempts.remove(stream);
    streams.close(stream);
    askWaiting(now);
  }

  private void reportProblem(Attempt attempt, String problem) {
    stats.add(Counter.JOINS_FAILED);
    SeedContact contact = attempt.contact;
    if (contact != null) {
      contact.failed(problem);
    }
  }
}
