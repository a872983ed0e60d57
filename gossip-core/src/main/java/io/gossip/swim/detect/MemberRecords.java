package io.gossip.swim.detect;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.MembershipEvent;
import io.gossip.membership.Precedence;
import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.Signatures;
import io.gossip.swim.view.Credential;
import io.gossip.swim.view.Peer;
import io.gossip.swim.view.Tombstones.Tombstone;
import io.gossip.swim.view.VersionedState;
import io.gossip.wire.Limits;
import io.gossip.wire.OwnerKey;
import io.gossip.wire.Protocol;
import io.gossip.wire.Signature;
import io.gossip.wire.Update;
import org.jspecify.annotations.Nullable;

/**
 * Applies the records in which members announce themselves: new members, restarted ones, and new
 * addresses and incarnations of known ones.
 */
public final class MemberRecords {

  /**
   * Two processes that have run for this time without knowing each other were cut off from each
   * other.
   */
  private static final long APART_MILLIS = 60_000;

  private final Kernel kernel;
  private final LocalMember self;
  private final IdConflictCheck idConflict;
  private final DepartedCleanup departedCleanup;
  private final RepliesToDeparted repliesToDeparted;
  private final Suspicions suspicions;
  private final ProbeOrder order;

  public MemberRecords(
      Kernel kernel,
      LocalMember self,
      IdConflictCheck idConflict,
      DepartedCleanup departedCleanup,
      RepliesToDeparted repliesToDeparted,
      Suspicions suspicions,
      ProbeOrder order) {
    this.kernel = kernel;
    this.self = self;
    this.idConflict = idConflict;
    this.departedCleanup = departedCleanup;
    this.repliesToDeparted = repliesToDeparted;
    this.suspicions = suspicions;
    this.order = order;
  }

  /**
   * Applies a member's record, which came directly or through others. Returns the member if it is
   * active now.
   */
  @Nullable
  public Peer apply(long now, Update.Alive update, boolean spread) {
    if (self.isFuture(now, update.generation())) {
      kernel.stats.drop(Drop.FUTURE);
      return null;
    }
    if (update.id().equals(kernel.list.self().member.id())) {
      Peer own = kernel.list.self();
      // A previous process had its own key. Its record only makes this node announce itself again.
      if (update.generation() >= own.member.generation()
          && !kernel.signatures.admits(update, own)) {
        kernel.signatures.misconduct().forged("a record", update.id());
      } else if (self.heardOwnRecord(now, update)) {
        idConflict.checkNewerRecord(now, update);
      }
      return null;
    }
    if (kernel.list.isForeignLoopback(update.address())
        || kernel.origin.isLoopbackOfOtherMachine(update.address(), kernel.list.self())) {
      kernel.stats.drop(Drop.FILTERED); // loopback addresses of other machines lead to this one
      return null;
    }
    Peer known = kernel.list.find(update.id());
    long newest = known == null ? 0 : known.member.generation();
    if (Math.max(newest, kernel.tombstones.endedGeneration(update.id())) > update.generation()) {
      if (!kernel.signatures.areRequired()) { // otherwise an unchecked record has no effect
        repliesToDeparted.rememberReplaced(now, update);
        if (kernel.origin.isMemberAtOtherAddress(
            update.address())) { // the process itself gets an answer
          repliesToDeparted.tellReplaced(now, update);
        }
      }
      return null;
    }
    if (known != null && newest == update.generation()) {
      return updateProcess(now, known, update, spread);
    }
    long handle = update.handle();
    if (isEnded(handle, update.incarnation()) || !isGenuine(update, known)) {
      return null;
    }
    return addProcess(now, known, update, handle, spread);
  }

  /**
   * Gives the address to the joiner that has just answered there. Any other member known at this
   * address is declared dead.
   */
  public void takesAddress(long now, Peer owner) {
    // The index has only the newest member at an address, so this searches all members.
    for (int i = kernel.list.activeCount() - 1; i >= 0; i--) {
      Peer other = kernel.list.active(i);
      if (other != owner
          && other != kernel.list.self()
          && other.address().equals(owner.address())) {
        suspicions.wrongIdentity(now, other);
      }
    }
  }

  private boolean isEnded(long handle, int incarnation) {
    Tombstone end = kernel.tombstones.find(handle);
    return end != null
        && Precedence.compare(incarnation, MemberStatus.ALIVE, end.incarnation(), end.status()) < 0;
  }

  private @Nullable Peer updateProcess(long now, Peer known, Update.Alive update, boolean spread) {
    if (Precedence.compare(
            update.incarnation(), MemberStatus.ALIVE, known.incarnation(), known.status())
        <= 0) {
      return known.isActive() ? known : null;
    }
    if (!isGenuine(update, known)) {
      return null;
    }
    Member before = known.member;
    Member after = record(update, known.state);
    if (!before.address().equals(after.address()) && !kernel.output.accepts(after)) {
      kernel.stats.drop(Drop.FILTERED);
      return known.isActive() ? known : null;
    }
    known.credential = credential(update);
    if (!before.address().equals(after.address())) {
      known.setEchoed(false);
    }
    boolean moved =
        !(before.address().equals(after.address()) && before.zone().equals(after.zone()));
    if (moved && before.status() == MemberStatus.SUSPECT) { // the event for the move comes first
      kernel.list.replace(now, known, before.at(after.address()));
      kernel.events.add(new MembershipEvent.Updated(known.member, before));
    }
    suspicions.alive(now, known, after);
    if (moved && before.status() == MemberStatus.ALIVE) {
      kernel.events.add(new MembershipEvent.Updated(after, before));
    }
    if (spread) {
      kernel.rumors.add(moved ? known.alive() : known.refuted(), false);
    }
    return known;
  }

  private @Nullable Peer addProcess(
      long now, @Nullable Peer previous, Update.Alive update, long handle, boolean spread) {
    if (previous == null && !departedCleanup.hasRoom(now)) {
      kernel.stats.drop(Drop.LIMIT);
      return null;
    }
    Member member = record(update);
    if (!kernel.output.accepts(member)) {
      kernel.tombstones.addFiltered(handle);
      kernel.stats.drop(Drop.FILTERED);
      return null;
    }
    kernel.tombstones.remove(handle);
    Peer peer = new Peer(member, handle, now);
    long bothRunning =
        self.wallMillis(now)
            - Math.max(member.generation(), kernel.list.self().member.generation());
    if (bothRunning > APART_MILLIS) {
      kernel.list.returnedAfter(Math.min(bothRunning, Limits.MAX_AGE_MILLIS) * 1_000_000);
    }
    peer.credential = credential(update);
    if (previous == null) {
      kernel.list.add(now, peer);
      kernel.events.add(new MembershipEvent.Joined(peer.member, null));
    } else {
      boolean wasActive = previous.isActive();
      kernel.trails.restarted(now, previous, peer);
      kernel.list.remove(now, previous);
      order.remove(previous.handle);
      kernel.rumors.remove(previous.handle);
      kernel.tombstones.add(
          new Tombstone(
              previous.handle,
              previous.member.id(),
              previous.member.generation(),
              previous.incarnation(),
              MemberStatus.LEFT,
              now));
      kernel.list.add(now, peer);
      kernel.events.add(
          wasActive
              ? new MembershipEvent.Restarted(peer.member, previous.member)
              : new MembershipEvent.Joined(peer.member, previous.member));
    }
    order.add(peer.handle);
    kernel.storm.memberAdded(now, self.wallMillis(now), member.generation());
    if (spread && kernel.storm.allowsRumor(now, update)) {
      kernel.rumors.add(peer.alive(), false);
    }
    return peer;
  }

  /** Returns whether the record is signed as it has to be. Reports it if not. */
  boolean isGenuine(Update.Alive update, @Nullable Peer known) {
    if (kernel.signatures.areChecked() && !Signatures.isIdFreeFor(update, known)) {
      kernel.stats.drop(Drop.FORGED); // no attack: it may be a process that was killed and is back
      return false;
    }
    boolean genuine = kernel.signatures.admits(update, known);
    if (!genuine) {
      kernel.signatures.misconduct().forged("a record", update.id());
    }
    return genuine;
  }

  private static @Nullable Credential credential(Update.Alive update) {
    OwnerKey owner = update.owner();
    Signature signature = update.signature();
    return owner == null || signature == null ? null : new Credential(owner, signature);
  }

  /** Returns the member as it announces itself, without state. */
  public Member record(Update.Alive update) {
    return record(update, VersionedState.NONE);
  }

  private Member record(Update.Alive update, VersionedState state) {
    return new Member(
        update.id(),
        update.generation(),
        update.incarnation(),
        MemberStatus.ALIVE,
        update.address(),
        kernel.list.zoneName(update.zone()),
        Protocol.shared(update.protocol()),
        state.version(),
        state.view());
  }
}
