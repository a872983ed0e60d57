package io.gossip.swim.view;

import io.gossip.membership.Accusation;
import io.gossip.membership.Evidence;
import io.gossip.membership.TrailEntry;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.view.CompactTrailEntry.Note;
import io.gossip.wire.Update;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Records what speaks for and against members, for people to read. No decision depends on it. */
public final class Trails {

  /** The most accusers that are added to a trail when another member declares the member dead. */
  private static final int MOST_ACCUSERS_TOLD = 3;

  private final int length;
  private final MembershipList list;
  private final LocalHealth health;
  private final PacketOrigin source;

  public Trails(SwimConfig config, MembershipList list, LocalHealth health, PacketOrigin source) {
    this.length = config.trailLength();
    this.list = list;
    this.health = health;
    this.source = source;
  }

  /** Records that a probe by this node found nothing. */
  public void probeFailed(
      long now,
      Peer target,
      Note note,
      @Nullable Evidence evidence,
      long took,
      int relaysNacked,
      int relaysAsked) {
    own(now, target, note, evidence, took, relaysNacked, relaysAsked);
  }

  /** Records that a watch link to the member ended without a leave message. */
  public void linkLost(long now, Peer peer, long lasted) {
    own(now, peer, Note.LINK_LOST, null, lasted, 0, 0);
  }

  /** Records that the application could not reach the member. */
  public void callFailed(long now, Peer peer) {
    own(now, peer, Note.CALL_FAILED, null, 0, 0, 0);
  }

  /** Records an accusation, together with the state of the suspicion after it. */
  public void accused(long now, Peer peer, Update.Charge charge, Suspicion running) {
    add(
        now,
        peer,
        running.timing(),
        charge.accuser(),
        charge.evidence(),
        running.duration(),
        running.accusers(),
        running.accusersForMinimum());
  }

  /**
   * Records the accusers that another member names when it declares the member dead. Accusations
   * that this node already has are left out.
   */
  public void declaredDeadByOthers(long now, Peer peer, List<Update.Charge> charges) {
    Suspicion running = peer.suspicion();
    int told = 0;
    for (int i = 0; i < charges.size() && told < MOST_ACCUSERS_TOLD; i++) {
      Update.Charge charge = charges.get(i);
      if (running == null || !running.holds(charge)) {
        told++;
        add(now, peer, Note.REPORTED_WITH_DEATH, charge.accuser(), charge.evidence(), 0, 0, 0);
      }
    }
  }

  /**
   * Records that the member is suspected with its zone, which is cut off. No member of the zone is
   * declared dead for being silent during the hold time.
   */
  public void cutOff(long now, Peer peer, long hold) {
    own(now, peer, Note.ZONE_CUT_OFF, null, hold, 0, 0);
  }

  /** Records that the death of the member is postponed, and for how long if that is known. */
  public void putOff(long now, Peer peer, Note reason, long nanos) {
    own(now, peer, reason, null, nanos, 0, 0);
  }

  /** Records that the suspicion of the member ends because it is alive. */
  public void refuted(long now, Peer peer, Note how) {
    Suspicion running = peer.suspicion();
    long since = running == null ? peer.since : running.startedAt();
    long by = how == Note.RAISED ? peer.handle : list.self().handle;
    add(now, peer, how, by, null, now - since, 0, 0);
  }

  /** Records that the member is declared dead. */
  public void declaredDead(long now, Peer peer, Note how) {
    Suspicion running = peer.suspicion();
    long since = running == null ? now : running.startedAt();
    int found = running == null ? 0 : running.crashObservers();
    long by = how == Note.TOLD ? source.sender() : list.self().handle;
    add(now, peer, how, by, null, now - since, found, 0);
  }

  /** Records that a member that was declared dead is back, as the same process. */
  public void returned(long now, Peer peer) {
    own(now, peer, Note.RETURNED, null, now - peer.since, 0, 0);
  }

  /**
   * Records that a new process of a member has started. The trail of the previous process is kept.
   */
  public void restarted(long now, Peer previous, Peer peer) {
    Trail trail = previous.trail();
    if (trail != null) {
      peer.setTrail(trail);
      own(now, peer, Note.RESTARTED, null, 0, 0, 0);
    }
  }

  /** Returns the accusations with the ids of the accusers, where these are known here. */
  public List<Accusation> accusations(List<Update.Charge> charges) {
    List<Accusation> named = new ArrayList<>(charges.size());
    for (int i = 0; i < charges.size(); i++) {
      Update.Charge charge = charges.get(i);
      named.add(new Accusation(name(charge.accuser()), charge.evidence()));
    }
    return List.copyOf(named);
  }

  private String name(long handle) {
    Peer known = list.find(handle);
    return known == null ? Long.toHexString(handle) : known.member.id().value();
  }

  /** Returns the time since the first sign that the member is gone, after it was last heard. */
  public long sinceFirstSign(long now, Peer peer) {
    Trail trail = peer.trail();
    return trail == null ? 0 : now - trail.firstSign(peer.lastHeard(), now);
  }

  /** Returns the evidence trail of a member, the latest entry last. */
  public List<TrailEntry> entriesOf(long now, Peer peer) {
    Trail trail = peer.trail();
    return trail == null ? List.of() : trail.entriesAt(now);
  }

  private void own(
      long now, Peer peer, Note note, @Nullable Evidence evidence, long nanos, int count, int of) {
    add(now, peer, note, list.self().handle, evidence, nanos, count, of);
  }

  private void add(
      long now,
      Peer peer,
      Note note,
      long by,
      @Nullable Evidence evidence,
      long nanos,
      int count,
      int of) {
    if (length == 0) {
      return;
    }
    Trail trail = peer.trail();
    if (trail == null) {
      trail = new Trail(length);
      peer.setTrail(trail);
    }
    trail.add(
        new CompactTrailEntry(
            now,
            note,
            name(by),
            evidence,
            healthOf(by),
            peer.health(),
            roundTrip(peer),
            millis(nanos),
            number(count),
            number(of)));
  }

  private byte healthOf(long handle) {
    Peer known = list.find(handle);
    return known == null ? -1 : known == list.self() ? number(health.score()) : known.health();
  }

  private static int roundTrip(Peer peer) {
    long nanos = peer.roundTrip().smoothedNanos();
    return nanos < 0 ? -1 : (int) (nanos / 1_000); // at most 10 s
  }

  private static int millis(long nanos) {
    return (int) Math.min(Integer.MAX_VALUE, nanos / 1_000_000);
  }

  private static byte number(int value) {
    return (byte) Math.min(Byte.MAX_VALUE, value);
  }
}
