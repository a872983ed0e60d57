package io.gossip.swim.spread;

import io.gossip.membership.Evidence;
import io.gossip.swim.detect.RepliesToDeparted;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;
import io.gossip.swim.view.Tombstones.Tombstone;
import io.gossip.wire.Message;
import io.gossip.wire.RepairMessage.Digest;
import io.gossip.wire.RepairMessage.DigestEntry;
import io.gossip.wire.RepairMessage.Offer;
import io.gossip.wire.Update;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The differences between this view and the view of another member, as far as a digest or an offer
 * of that member shows them. A comparison changes neither view; {@link AntiEntropy} acts on it.
 */
final class Comparison {

  /** Up to this many differences are answered with records at once. */
  static final int FEW = 4;

  private static final int MAX_OFFERED = 512;
  private static final long UNKNOWN = -1;
  private static final long PROBE_AGAIN_NANOS = 2_000_000_000L;
  private static final long RECENT_DEATH_NANOS = 10_000_000_000L;

  /** Updates for the other member about members that are not active here. */
  final List<Message> news = new ArrayList<>();

  /**
   * Members that the other one has newer data of, as they are known here. The data is to be
   * fetched.
   */
  final List<DigestEntry> wanted = new ArrayList<>();

  /** Members with an incarnation that is new here. */
  final List<DigestEntry> raised = new ArrayList<>();

  /** Members that the other one did not list: it does not know them, or takes them for gone. */
  final List<DigestEntry> unlisted = new ArrayList<>();

  /** Members that the other one listed in an older version. */
  final List<DigestEntry> outdated = new ArrayList<>();

  /** The records of the unlisted and outdated members, if there are few. */
  final List<Message> records = new ArrayList<>();

  /** Members to probe again, because they are dead here and alive in the other view. */
  final List<Peer> toProbeAgain = new ArrayList<>();

  private final long now;
  private final Kernel kernel;
  private final RepliesToDeparted repliesToDeparted;
  private final int runBytes;

  /**
   * Creates an empty comparison.
   *
   * @param runBytes the most bytes of state in one message
   */
  Comparison(Kernel kernel, long now, RepliesToDeparted repliesToDeparted, int runBytes) {
    this.kernel = kernel;
    this.runBytes = runBytes;
    this.now = now;
    this.repliesToDeparted = repliesToDeparted;
  }

  /** Returns the number of members that this node has newer data of than the other member. */
  int offered() {
    return unlisted.size() + outdated.size();
  }

  int differences() {
    return wanted.size() + raised.size() + offered();
  }

  /** Compares all members in the range of the digest. */
  void with(Digest digest) {
    Iterator<Peer> ours = kernel.list.kept(digest.from(), digest.to()).iterator();
    @Nullable Peer own = nextActive(ours);
    for (DigestEntry theirs : digest.entries()) {
      while (own != null && Long.compareUnsigned(own.handle, theirs.handle()) < 0) {
        addUnlisted(own);
        own = nextActive(ours);
      }
      if (own != null && own.handle == theirs.handle()) {
        offerIfNewerHere(own, theirs);
        requestIfNewerThere(own, theirs);
        own = nextActive(ours);
      } else {
        compareInactive(theirs);
      }
    }
    while (own != null) {
      addUnlisted(own);
      own = nextActive(ours);
    }
  }

  /** Compares only the members that are offered. */
  void with(Offer offer) {
    for (DigestEntry theirs : offer.entries()) {
      Peer own = kernel.list.find(theirs.handle());
      if (own != null && own.isActive()) {
        requestIfNewerThere(own, theirs);
      } else {
        compareInactive(theirs);
      }
    }
  }

  private static @Nullable Peer nextActive(Iterator<Peer> peers) {
    while (peers.hasNext()) {
      Peer peer = peers.next();
      if (peer.isActive()) {
        return peer;
      }
    }
    return null;
  }

  private void addUnlisted(Peer own) {
    if (offered() < MAX_OFFERED) {
      unlisted.add(Digests.entry(own));
      if (offered() <= FEW) {
        own.addRecordTo(0, runBytes, records);
      }
    }
  }

  private void offerIfNewerHere(Peer own, DigestEntry theirs) {
    boolean raisedHere = Integer.compareUnsigned(own.incarnation(), theirs.incarnation()) > 0;
    if (!raisedHere && own.member.stateVersion() <= theirs.stateVersion()) {
      return;
    }
    outdated.add(Digests.entry(own));
    if (offered() <= FEW) {
      if (raisedHere) {
        records.add(own.alive());
      }
      records.addAll(own.state.all(own.handle, theirs.stateVersion(), runBytes));
    }
  }

  /**
   * Requests what is newer in the other view. Only a member itself raises its incarnation. So it is
   * enough to know that another node has it as active in a higher incarnation, unless the member
   * signs or may have moved: then its record is needed. State always has to be fetched.
   */
  private void requestIfNewerThere(Peer own, DigestEntry theirs) {
    if (own == kernel.list.self()) {
      return;
    }
    boolean raisedThere = Integer.compareUnsigned(own.incarnation(), theirs.incarnation()) < 0;
    boolean recordNeeded = raisedThere && own.mustConfirmItself(theirs.incarnation());
    if (raisedThere && !recordNeeded) {
      raised.add(theirs);
    }
    if (own.member.stateVersion() < theirs.stateVersion() || recordNeeded) {
      wanted.add(Digests.entry(own));
    }
  }

  private void compareInactive(DigestEntry theirs) {
    Peer departed = kernel.list.find(theirs.handle());
    Tombstone end = kernel.tombstones.find(theirs.handle());
    Update.Left left = repliesToDeparted.leaveOf(theirs.handle());
    if (left != null) {
      news.add(left);
    } else if (departed != null) {
      compareDead(departed, theirs);
    } else if (end != null && repliesToDeparted.isSuperseded(end)) {
      compareSuperseded(end, theirs);
    } else if (end != null
        && Integer.compareUnsigned(theirs.incarnation(), end.incarnation()) <= 0) {
      addSuspicion(end.handle(), end.incarnation(), List.of());
    } else {
      wanted.add(new DigestEntry(theirs.handle(), 0, UNKNOWN));
    }
  }

  /**
   * Handles a process that was replaced by a newer one with the same id. If the newer process runs,
   * the other member gets its record anyway. If the newer process is gone as well, this node asks
   * for the record of the older one, so that it can inform that process, and suspects it.
   */
  private void compareSuperseded(Tombstone end, DigestEntry theirs) {
    if (!repliesToDeparted.hasActiveMember(end.id())) {
      wanted.add(new DigestEntry(theirs.handle(), 0, UNKNOWN));
      addSuspicion(end.handle(), theirs.incarnation(), List.of());
    }
  }

  private void compareDead(Peer dead, DigestEntry theirs) {
    if (Integer.compareUnsigned(theirs.incarnation(), dead.incarnation()) > 0) {
      requestIfNewerThere(dead, theirs);
    } else if (now - dead.since < RECENT_DEATH_NANOS) {
      addSuspicion(dead.handle, dead.incarnation(), dead.charges());
    } else if (dead.probedAgainAt() == Peer.NEVER
        || now - dead.probedAgainAt() > 5 * PROBE_AGAIN_NANOS) {
      toProbeAgain.add(dead);
    } else if (now - dead.probedAgainAt() > PROBE_AGAIN_NANOS) {
      addSuspicion(dead.handle, dead.incarnation(), dead.charges());
    }
  }

  /**
   * Adds a suspicion for the other member. Where members must sign, this node adds no accusation of
   * its own, because it has not probed the member.
   */
  private void addSuspicion(long handle, int incarnation, List<Update.Charge> charges) {
    if (!charges.isEmpty()) {
      news.add(new Update.Suspect(handle, incarnation, charges));
    } else if (!kernel.signatures.areRequired()) {
      Update.Charge own =
          kernel.signatures.ownAccusation(
              handle, incarnation, kernel.list.self().handle, Evidence.UNANSWERED);
      news.add(new Update.Suspect(handle, incarnation, List.of(own)));
    }
  }
}
