package io.gossip.swim.kernel;

import io.gossip.membership.Evidence;
import io.gossip.membership.MemberStatus;
import io.gossip.swim.Output;
import io.gossip.swim.Signer;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.SwimStats;
import io.gossip.swim.view.Credential;
import io.gossip.swim.view.PacketOrigin;
import io.gossip.swim.view.Peer;
import io.gossip.swim.view.StateCopy;
import io.gossip.swim.view.VersionedState;
import io.gossip.wire.Header;
import io.gossip.wire.OwnerKey;
import io.gossip.wire.Signature;
import io.gossip.wire.SignedBytes;
import io.gossip.wire.Update;
import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Signs this node's statements, and checks that the statements of other members are their own.
 * Without a {@link Signer} all statements are accepted, and signatures of other members are passed
 * on unchanged.
 */
public final class Signatures {

  private final long cluster;
  private final @Nullable Signer signer;
  private final VerificationBudget verificationBudget;
  private final MisconductReports misconductReports;

  public Signatures(
      SwimConfig config,
      @Nullable Signer signer,
      PacketOrigin source,
      SwimStats stats,
      Output output) {
    this.verificationBudget = new VerificationBudget(source, stats, output);
    this.misconductReports = new MisconductReports(source, stats, output);
    this.cluster = Header.clusterHash(config.cluster());
    this.signer = signer;
  }

  /**
   * Returns whether a statement about a member counts only if that member, or enough others, have
   * signed it.
   */
  public boolean areRequired() {
    return signer != null && signer.isRequired();
  }

  /** Returns whether signatures are checked at all. */
  public boolean areChecked() {
    return signer != null;
  }

  /** Returns how much this node may still spend on signatures that turn out to be false. */
  public VerificationBudget budget() {
    return verificationBudget;
  }

  /** Returns where news without a valid signature is reported. */
  public MisconductReports misconduct() {
    return misconductReports;
  }

  // Statements of this node

  /** Signs this node's current record. */
  public void sign(Peer self) {
    if (signer != null) {
      byte[] record = SignedBytes.record(cluster, self.alive(), signer.key());
      self.credential = new Credential(signer.key(), signer.sign(record));
    }
  }

  /** Signs the statement that this node has left. */
  public void signLeft(Peer self) {
    Credential known = self.credential;
    if (signer != null && known != null) {
      byte[] left = SignedBytes.left(cluster, self.handle, self.incarnation());
      self.credential = new Credential(known.owner(), known.record(), signer.sign(left));
    }
  }

  /** Returns this node's state, signed for its current handle. */
  public VersionedState sign(long handle, VersionedState state) {
    StateCopy copy = state.copy();
    if (signer == null || copy.version() == 0) {
      return state;
    }
    byte[] content = SignedBytes.state(cluster, handle, copy.version(), copy.entries());
    return new VersionedState(copy.signed(signer.sign(content)));
  }

  /** Returns this node's own accusation of a member, signed if there is a signer. */
  public Update.Charge ownAccusation(long handle, int incarnation, long self, Evidence evidence) {
    if (signer == null) {
      return new Update.Charge(self, evidence);
    }
    byte[] charge = SignedBytes.accusationBytes(cluster, handle, incarnation, self, evidence);
    return new Update.Charge(self, evidence, signer.sign(charge));
  }

  // Statements of other members

  /**
   * Returns whether a record is signed with the key that it contains, and that key may use the id.
   * Each process has one key. While a member has not left, its id is reserved for its key; if the
   * key is a lasting one, the id stays reserved after that.
   *
   * @param holder the member that has the id so far
   */
  public boolean admits(Update.Alive update, @Nullable Peer holder) {
    if (signer == null) {
      return true;
    }
    OwnerKey owner = update.owner();
    Signature signature = update.signature();
    if (!isIdFreeFor(update, holder)) {
      return false;
    }
    if (owner == null || signature == null) {
      return !signer.isRequired();
    }
    return verify(signer, owner, SignedBytes.record(cluster, update, owner), signature);
  }

  /** Returns whether the key of this record may use the id. The signature is not checked here. */
  public static boolean isIdFreeFor(Update.Alive update, @Nullable Peer holder) {
    Credential pinned = holder == null ? null : holder.credential;
    if (holder == null || pinned == null) {
      return true;
    }
    OwnerKey owner = update.owner();
    boolean reserved =
        holder.status() != MemberStatus.LEFT // a member declared dead may be alive
            || pinned.owner().isLasting()
            || holder.member.generation() == update.generation();
    if (!reserved) {
      return true;
    }
    return owner != null && Arrays.equals(owner.bytes(), pinned.owner().bytes());
  }

  /** Returns whether the member itself has raised its incarnation to this value. */
  public boolean admits(Peer peer, Update.Refuted update) {
    return isSigned(
        peer,
        update.signature(),
        owner ->
            SignedBytes.record(
                cluster,
                peer.alive().withIncarnation(update.incarnation(), update.signature()),
                owner));
  }

  /** Returns whether the statement that the member has left comes from the member itself. */
  public boolean admits(Peer peer, Update.Left update) {
    return isSigned(
        peer,
        update.signature(),
        owner -> SignedBytes.left(cluster, update.handle(), update.incarnation()));
  }

  /** Returns whether this state comes from the member itself. */
  public boolean admits(Peer peer, StateCopy copy) {
    return isSigned(
        peer,
        copy.signature(),
        owner -> SignedBytes.state(cluster, peer.handle, copy.version(), copy.entries()));
  }

  /** Returns whether this accusation comes from the accuser itself. */
  public boolean admits(Peer accuser, long handle, int incarnation, Update.Charge charge) {
    return isSigned(
        accuser,
        charge.signature(),
        owner ->
            SignedBytes.accusationBytes(
                cluster, handle, incarnation, accuser.handle, charge.evidence()));
  }

  private boolean isSigned(
      Peer by, @Nullable Signature signature, Function<OwnerKey, byte[]> statement) {
    Credential pinned = by.credential;
    if (pinned == null) {
      return !areRequired();
    }
    OwnerKey owner = pinned.owner();
    if (signature == null) {
      return false;
    }
    return signer == null || verify(signer, owner, statement.apply(owner), signature);
  }

  private boolean verify(Signer by, OwnerKey owner, byte[] statement, Signature signature) {
    boolean genuine = by.isSignedBy(owner, statement, signature);
    if (!genuine) {
      verificationBudget.recordFailure();
    }
    return genuine;
  }
}
