package io.gossip.swim.view;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.wire.Message;
import io.gossip.wire.PacketWriter;
import io.gossip.wire.Signature;
import io.gossip.wire.Update;
import io.gossip.wire.ViewHash;
import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The data that this node keeps about one member: its record and this node's observations. Only
 * {@link MembershipList} changes the record.
 */
public final class Peer {

  public static final long NEVER = Long.MIN_VALUE;

  /**
   * The largest size in bytes of a rumor that carries state. The largest single entry takes 1,209
   * bytes and fits. The smallest datagram has room for an ack or a ping beside such a rumor.
   */
  public static final int STATE_RUMOR_BYTES = 1_210;

  /**
   * A member raises its incarnation by this much when its address changes, and by less otherwise.
   * So the number alone tells others that they need its record.
   */
  public static final int MOVE = 128;

  public final long handle;

  public Member member;

  /** The time at which the member got its status. */
  public long since;

  /** The member's index among the active or the departed members; set by {@link MembershipList}. */
  int slot = -1;

  /** The member's state, as far as this node knows it. */
  public VersionedState state;

  /** The member's key and its signature of the present record; {@code null} if it does not sign. */
  @Nullable public Credential credential;

  private @Nullable Contact contact;
  private @Nullable SuspicionData suspicionData;

  /** Observations from direct contact. Most pairs of members in a large cluster never have any. */
  private static final class Contact extends RoundTrip {
    long lastHeard = NEVER;
    long lastAnswer = NEVER;
    long viewHash;
    boolean echoed;
    boolean pinged;
    byte health = -1;
    Convergence.Answer answer = Convergence.Answer.NONE;
    long greetedAt = NEVER;
    long largeHeard = NEVER;
  }

  /** Observations from accusations. Most members have never been accused. */
  private static final class SuspicionData {
    @Nullable Suspicion suspicion;
    boolean finalProbe;
    long closedAt = NEVER;
    List<Update.Charge> charges = List.of();
    @Nullable Trail trail;
  }

  /** Creates a member whose state is not known yet. */
  public Peer(Member member, long handle, long now) {
    this(member, handle, VersionedState.NONE, now);
  }

  public Peer(Member member, long handle, VersionedState state, long now) {
    this.member = member;
    this.handle = handle;
    this.state = state;
    this.since = now;
  }

  // Direct contact

  private Contact contact() {
    Contact known = contact;
    if (known == null) {
      known = new Contact();
      contact = known;
    }
    return known;
  }

  /** Records a packet directly from the member. */
  public void heard(long now) {
    contact().lastHeard = now;
  }

  /** Records a packet directly from the member, with its view hash and local health score. */
  public void heard(long now, long itsViewHash, int itsHealth) {
    heard(now);
    contact().viewHash = itsViewHash;
    contact().health = (byte) itsHealth;
  }

  /** The time of the last packet directly from the member, or {@link #NEVER}. */
  public long lastHeard() {
    return contact == null ? NEVER : contact.lastHeard;
  }

  /** Records an answer to a probe, from the member or at least its host. */
  public void answered(long now) {
    contact().lastAnswer = now;
  }

  /** The time of the last answer to a probe from the member or its host, or {@link #NEVER}. */
  public long lastAnswer() {
    return contact == null ? NEVER : contact.lastAnswer;
  }

  /** The local health score that the member last sent; -1 if it sent none. */
  public byte health() {
    return contact == null ? -1 : contact.health;
  }

  /** Whether the member has this node's latest state, as far as this is known. */
  Convergence.Answer answer() {
    return contact == null ? Convergence.Answer.NONE : contact.answer;
  }

  void setAnswer(Convergence.Answer answer) {
    if (contact != null) {
      contact.answer = answer;
    }
  }

  /** The view hash that the member last sent; 0 if it sent none. */
  public long viewHash() {
    return contact == null ? 0 : contact.viewHash;
  }

  /**
   * Returns whether the member has sent back a nonce of this node from its address. Only then may
   * an answer to it be longer than its question.
   */
  public boolean isEchoed() {
    return contact != null && contact.echoed;
  }

  public void setEchoed(boolean echoed) {
    contact().echoed = echoed;
  }

  /**
   * Returns whether this node has answered a ping of the member. Then this node is probably
   * {@linkplain #isEchoed echoed} there, and gets long answers.
   */
  public boolean hasPinged() {
    return contact != null && contact.pinged;
  }

  public void pinged() {
    contact().pinged = true;
  }

  /**
   * Records that this node probed the member because another member believes it alive, while it is
   * DEAD here.
   */
  public void probedAgain(long now) {
    contact().greetedAt = now;
  }

  /** The time of the last such probe, or {@link #NEVER}. */
  public long probedAgainAt() {
    return contact == null ? NEVER : contact.greetedAt;
  }

  /** Records an answer to a datagram of the full size. */
  public void heardLarge(long now) {
    contact().largeHeard = now;
  }

  /** The time of the last answer to a datagram of the full size, or {@link #NEVER}. */
  public long largeHeard() {
    return contact == null ? NEVER : contact.largeHeard;
  }

  /** The round-trip time of the member's answers. */
  public RoundTrip roundTrip() {
    return contact == null ? RoundTrip.UNKNOWN : contact;
  }

  /** Adds the measured round-trip time of an answer. */
  void sampleRoundTrip(long nanos) {
    contact().sample(nanos);
  }

  // Accusations

  private SuspicionData suspicionData() {
    SuspicionData known = suspicionData;
    if (known == null) {
      known = new SuspicionData();
      suspicionData = known;
    }
    return known;
  }

  /**
   * The running suspicion. It exists only while the status is SUSPECT, and not if the member is
   * suspected only because of its zone ({@code PartitionHold}).
   */
  @Nullable
  public Suspicion suspicion() {
    return suspicionData == null ? null : suspicionData.suspicion;
  }

  /** Returns whether the member is suspected and the suspicion still lacks confirmations. */
  public boolean isUnconfirmed() {
    Suspicion running = suspicion();
    return running != null && !running.isConfirmed();
  }

  /** Begins a suspicion. */
  public void suspect(Suspicion begun) {
    suspicionData().suspicion = begun;
  }

  /** Ends the suspicion, if there is one. */
  public void endSuspicion() {
    if (suspicionData != null) {
      suspicionData.suspicion = null;
    }
  }

  /** Returns whether a final probe of the member is running. */
  public boolean isInFinalProbe() {
    return suspicionData != null && suspicionData.finalProbe;
  }

  public void setInFinalProbe(boolean underWay) {
    if (suspicionData != null || underWay) {
      suspicionData().finalProbe = underWay;
    }
  }

  /** Records that the member's kernel has closed a watch link, as it does when the process ends. */
  public void closedLink(long now) {
    suspicionData().closedAt = now;
  }

  /**
   * Returns whether the member's kernel has closed a watch link since {@code time}, and no packet
   * has come from the member after that.
   */
  public boolean hasClosedLinkSince(long time) {
    return suspicionData != null
        && suspicionData.closedAt != NEVER
        && suspicionData.closedAt >= time
        && lastHeard() <= suspicionData.closedAt;
  }

  /** The accusations with which the member was declared dead. */
  public List<Update.Charge> charges() {
    return suspicionData == null ? List.of() : suspicionData.charges;
  }

  /**
   * Ends the suspicion, and keeps the accusations with which the member is declared dead. A member
   * that is alive has none.
   */
  public void closeSuspicion(List<Update.Charge> reasons) {
    endSuspicion();
    if (suspicionData != null || !reasons.isEmpty()) {
      suspicionData().charges = List.copyOf(reasons);
    }
  }

  /** The evidence trail; {@code null} if it has no entries. */
  @Nullable
  public Trail trail() {
    return suspicionData == null ? null : suspicionData.trail;
  }

  void setTrail(Trail trail) {
    suspicionData().trail = trail;
  }

  // The record

  public MemberStatus status() {
    return member.status();
  }

  public boolean isActive() {
    return member.status().isActive();
  }

  public int incarnation() {
    return member.incarnation();
  }

  public InetSocketAddress address() {
    return member.address();
  }

  /** The number that the member adds to the view hash. */
  public long term() {
    return ViewHash.of(handle, member.incarnation(), member.stateVersion());
  }

  public Update.Alive alive() {
    Credential known = credential;
    return new Update.Alive(
        member.id(),
        member.generation(),
        member.incarnation(),
        member.address(),
        member.zone(),
        member.protocol(),
        member.stateVersion(),
        known == null ? null : known.owner(),
        known == null ? null : known.record());
  }

  /**
   * Returns whether only the member itself can confirm this higher incarnation: it signs its
   * records, or its address may have changed.
   */
  public boolean mustConfirmItself(int incarnation) {
    return credential != null
        || Integer.compareUnsigned(incarnation - member.incarnation(), MOVE) >= 0;
  }

  /** The member's record in another incarnation. The signature is the member's own, if it signs. */
  public Update.Alive alive(int incarnation, @Nullable Signature signature) {
    return new Update.Alive(
        member.id(),
        member.generation(),
        incarnation,
        member.address(),
        member.zone(),
        member.protocol(),
        member.stateVersion(),
        credential == null ? null : credential.owner(),
        signature);
  }

  /** The member's incarnation, as news for nodes that know the member. */
  public Update.Refuted refuted() {
    return new Update.Refuted(
        handle, member.incarnation(), credential == null ? null : credential.record());
  }

  /** The member's leave, as news. The member must have left. */
  public Update.Left left() {
    return new Update.Left(
        handle, member.incarnation(), credential == null ? null : credential.left());
  }

  /** The member's suspicion, as news. The member must be suspected. */
  public Update.Suspect suspected() {
    Suspicion running = suspicion();
    if (running == null) {
      throw new IllegalStateException("member must be suspected, but was " + member);
    }
    return new Update.Suspect(handle, member.incarnation(), running.charges());
  }

  /**
   * Spreads the member's newest state as a rumor, if it has any. The owner also broadcasts it.
   *
   * @param hops the number of members that it has passed through, with this node; 0 if that is not
   *     known
   */
  public void spreadState(Dissemination rumors, int hops) {
    Update.State newest = newestState(hops);
    if (newest != null) {
      rumors.add(newest, hops == 1);
    }
  }

  /**
   * The member's newest state as a rumor. It contains the number of hops if there is room for it.
   */
  public Update.@Nullable State newestState(int hops) {
    Update.State newest = state.latest(handle, STATE_RUMOR_BYTES);
    if (newest == null || hops == 0) {
      return newest;
    }
    Update.State broadcast = newest.withHops(hops);
    return PacketWriter.sizeOf(broadcast) <= STATE_RUMOR_BYTES ? broadcast : newest;
  }

  /**
   * Adds all messages that describe this member: its record, its state above a version, and its
   * suspicion.
   */
  public void addRecordTo(long held, int runBytes, List<Message> into) {
    into.add(alive());
    into.addAll(state.all(handle, held, runBytes));
    if (suspicion() != null) {
      into.add(suspected());
    }
  }
}
