package io.gossip.swim.detect;

import io.gossip.membership.MemberStatus;
import io.gossip.membership.NodeId;
import io.gossip.swim.TokenBucket;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;
import io.gossip.swim.view.Tombstones.Tombstone;
import io.gossip.wire.JoinMessage.JoinRefused;
import io.gossip.wire.Message;
import io.gossip.wire.RefusalReason;
import io.gossip.wire.Update;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the reply to a process that still sends packets, but is dead, has left or was replaced in
 * this node's view. For example, the clock of a machine may have gone back while the member was
 * down. Then a node that never knew the previous process accepts the new one, and all others refuse
 * it. Only they know the generation that it has to exceed.
 */
public final class RepliesToDeparted {

  private static final int MOST_UNASKED = 8;
  private static final int UNASKED_PER_SECOND = 2;

  private static final long PAUSE_NANOS = 100_000_000L;
  private static final int MOST_TOLD = 64;

  private final long interval;
  private final Kernel kernel;

  /** The budget for messages to processes that have sent nothing here and may not exist. */
  private final TokenBucket unasked = new TokenBucket(MOST_UNASKED, UNASKED_PER_SECOND);

  /** The handles of senders that got a reply, with its time. Only the latest are kept. */
  private final Map<Long, Long> told = new LinkedHashMap<>();

  public RepliesToDeparted(Kernel kernel) {
    this.kernel = kernel;
    this.interval = kernel.config.probeInterval().toNanos();
  }

  /** The highest generation of this id that this node knows or remembers; 0 if there is none. */
  long newestGeneration(NodeId id) {
    Peer known = kernel.list.find(id);
    long ended = kernel.tombstones.endedGeneration(id);
    return known == null ? ended : Math.max(ended, known.member.generation());
  }

  /**
   * Tells a process that a newer one has replaced it. Another member believes the old process
   * alive. If the newer process is gone too, the old one may still run, and members that do not
   * know the newer one accept it. The old process is told at once, because it may take long until
   * it sends a packet here.
   */
  public void tellReplaced(long now, Update.Alive update) {
    if (!hasActiveMember(update.id()) && unasked.take(now, 1)) {
      kernel.outbox.sendBare(now, update.address(), staleGeneration(update.id()));
    }
  }

  /** Records that the sender with this handle got a reply. */
  public void told(long now, long handle) {
    told.remove(handle);
    told.put(handle, now);
    if (told.size() > MOST_TOLD) {
      told.remove(told.keySet().iterator().next());
    }
  }

  /**
   * Returns whether this sender got a reply a moment ago. Otherwise two members that believe each
   * other departed would answer each reply with another one.
   */
  public boolean wasTold(long now, long handle) {
    Long last = told.get(handle);
    return last != null && now - last < PAUSE_NANOS;
  }

  /** Remembers a process that a newer one has replaced. */
  public void rememberReplaced(long now, Update.Alive update) {
    if (kernel.tombstones.find(update.handle()) == null) {
      kernel.tombstones.add(
          new Tombstone(
              update.handle(),
              update.id(),
              update.generation(),
              update.incarnation(),
              MemberStatus.LEFT,
              now));
    }
  }

  /** Returns whether an active member has this id. */
  public boolean hasActiveMember(@Nullable NodeId id) {
    Peer owner = id == null ? null : kernel.list.find(id);
    return owner != null && owner.isActive();
  }

  private Message staleGeneration(NodeId id) {
    return new JoinRefused(0, RefusalReason.STALE_GENERATION, newestGeneration(id), "");
  }

  /** Returns whether a newer process has replaced this one. */
  public boolean isSuperseded(Tombstone end) {
    NodeId id = end.id();
    return id != null && newestGeneration(id) > end.generation();
  }

  /**
   * Returns the leave of a process, also of one that is forgotten; {@code null} if none is known.
   * The tombstone of a replaced process does not show that it has left.
   */
  public Update.@Nullable Left leaveOf(long handle) {
    Peer kept = kernel.list.find(handle);
    if (kept != null) {
      return kept.status() == MemberStatus.LEFT ? kept.left() : null;
    }
    Tombstone end = kernel.tombstones.find(handle);
    return end != null && end.status() == MemberStatus.LEFT && !isSuperseded(end)
        ? end.left()
        : null;
  }

  /**
   * Returns the reply to the sender of a packet; {@code null} if there is nothing to tell. The
   * reply says that the sender is dead and may refute, that it has left, which generation it has to
   * exceed, or which member has its id now.
   *
   * @param incarnation the sender's incarnation in the packet
   * @param asks whether the sender waits for an answer, which it gets if there is no such reply
   */
  @Nullable
  public Message replyTo(
      long now, InetSocketAddress from, long handle, int incarnation, boolean asks) {
    Peer kept = kernel.list.find(handle);
    if (kept != null) {
      return toKept(kept, from, incarnation, asks);
    }
    Tombstone end = kernel.tombstones.find(handle);
    if (end == null) {
      return null;
    }
    NodeId id = end.id();
    if (id == null || !isSuperseded(end)) {
      return end.status() == MemberStatus.LEFT
          ? end.left()
          : dead(handle, end.incarnation(), incarnation);
    }
    Peer owner = kernel.list.find(id);
    if (owner == null || !owner.isActive()) {
      return staleGeneration(id);
    }
    // Only while the newer process is heard is it certain that there are two.
    return isHeard(now, owner) ? owner.alive() : null;
  }

  /**
   * Returns the member that has the sender's id now, if this node has to hear it before it can tell
   * the sender; otherwise {@code null}.
   */
  @Nullable
  public Peer ownerToProbe(long now, long handle) {
    Tombstone end = kernel.list.find(handle) == null ? kernel.tombstones.find(handle) : null;
    NodeId id = end == null ? null : end.id();
    Peer owner = end == null || id == null || !isSuperseded(end) ? null : kernel.list.find(id);
    return owner == null || !owner.isActive() || isHeard(now, owner) ? null : owner;
  }

  private static @Nullable Message toKept(
      Peer kept, InetSocketAddress from, int incarnation, boolean asks) {
    return switch (kept.status()) {
      case LEFT -> kept.left();
      case DEAD -> // at another address, it has to announce that address
          dead(kept.handle, kept.incarnation(), kept.address().equals(from) ? incarnation : 0);
      default -> isElsewhere(kept, from, incarnation, asks) ? kept.alive() : null;
    };
  }

  /**
   * Returns whether the sender is another process than the known member: it has another address,
   * and does not know an incarnation that only the member can have raised. With the same
   * incarnation it may also be the member itself, if its packets leave from another address than it
   * announces.
   */
  private static boolean isElsewhere(
      Peer known, InetSocketAddress from, int incarnation, boolean asks) {
    int order = Integer.compareUnsigned(incarnation, known.incarnation());
    return !known.address().equals(from) && (order < 0 || (order == 0 && !asks));
  }

  private boolean isHeard(long now, Peer owner) {
    return owner.lastHeard() != Peer.NEVER && now - owner.lastHeard() < interval;
  }

  /**
   * Returns the news of a death; {@code null} if the sender has already refuted it. Otherwise two
   * members could send each other this news without end.
   */
  private static @Nullable Update dead(long handle, int incarnation, int present) {
    return Integer.compareUnsigned(present, incarnation) > 0
        ? null
        : new Update.Dead(handle, incarnation, List.of());
  }
}
