package io.gossip.wire;

import io.gossip.membership.Evidence;
import io.gossip.membership.Identity;
import io.gossip.membership.Member;
import io.gossip.membership.NodeId;
import io.gossip.membership.ProtocolRange;
import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** News about one member, which rumors and repairs carry. */
public sealed interface Update extends Message {

  /** Returns the handle of the process that this news is about. */
  long handle();

  /**
   * The statement of a member that it is alive.
   *
   * @param stateVersion version of the member's state when it made this statement
   * @param owner the key that checks the member's signatures; {@code null} if it does not sign
   * @param signature the member's signature of this {@link SignedBytes#record}; {@code null}
   *     without {@code owner}
   */
  record Alive(
      NodeId id,
      long generation,
      int incarnation,
      InetSocketAddress address,
      String zone,
      ProtocolRange protocol,
      long stateVersion,
      @Nullable OwnerKey owner,
      @Nullable Signature signature)
      implements Update {

    /** Creates a statement without a signature. */
    public Alive(
        NodeId id,
        long generation,
        int incarnation,
        InetSocketAddress address,
        String zone,
        ProtocolRange protocol,
        long stateVersion) {
      this(id, generation, incarnation, address, zone, protocol, stateVersion, null, null);
    }

    /** Returns the statement of the same member with another incarnation. */
    public Alive withIncarnation(int newIncarnation, @Nullable Signature newSignature) {
      return new Alive(
          id,
          generation,
          newIncarnation,
          address,
          zone,
          protocol,
          stateVersion,
          newSignature == null ? null : owner,
          newSignature);
    }

    @Override
    public long handle() {
      return new Identity(id, generation).handle();
    }

    static Alive read(ByteSource in) throws MalformedPacketException {
      String id = in.text(NodeId.MAX_BYTES);
      if (!NodeId.isValid(id)) {
        throw MalformedPacketException.malformed("an invalid id");
      }
      long generation = in.varint(Limits.MAX_GENERATION);
      int incarnation = in.incarnation();
      InetSocketAddress address = in.address();
      String zone = in.text(Member.MAX_ZONE_BYTES);
      int min = in.int8();
      int max = in.int8();
      if (!ProtocolRange.isValid(min, max)) {
        throw MalformedPacketException.malformed("an invalid range of versions");
      }
      long stateVersion = in.version();
      OwnerKey owner = in.skipMarker(Signature.MARKER) ? OwnerKey.read(in) : null;
      return new Alive(
          new NodeId(id),
          generation,
          incarnation,
          address,
          zone,
          new ProtocolRange(min, max),
          stateVersion,
          owner,
          owner == null ? null : Signature.read(in));
    }

    @Override
    public void write(ByteSink to) {
      to.text(id.value()).varint(generation).incarnation(incarnation).address(address);
      to.text(zone).int8(protocol.min()).int8(protocol.max()).varint(stateVersion);
      if (owner != null && signature != null) {
        owner.write(to.int8(Signature.MARKER));
        signature.write(to);
      }
    }

    @Override
    public @Nullable String violation() {
      if ((owner == null) != (signature == null)) {
        return "a key without a signature, or a signature without a key";
      }
      return MessageRules.first(
          MessageRules.generation(generation),
          MessageRules.address(address),
          MessageRules.text(zone, Member.MAX_ZONE_BYTES),
          MessageRules.version(stateVersion));
    }
  }

  /**
   * The suspicion that a member has failed in this incarnation, with the accusations of at least
   * one member.
   */
  record Suspect(long handle, int incarnation, List<Charge> charges) implements Update {

    static Suspect read(ByteSource in) throws MalformedPacketException {
      return new Suspect(in.int64(), in.incarnation(), Charges.read(in));
    }

    @Override
    public void write(ByteSink to) {
      Charges.write(charges, to.int64(handle).incarnation(incarnation));
    }

    @Override
    public @Nullable String violation() {
      return charges.isEmpty()
          ? "a suspicion without an accuser"
          : Charges.violation(handle, charges);
    }
  }

  /** The news that a member was declared dead in this incarnation. */
  record Dead(long handle, int incarnation, List<Charge> charges) implements Update {

    static Dead read(ByteSource in) throws MalformedPacketException {
      return new Dead(in.int64(), in.incarnation(), Charges.read(in));
    }

    @Override
    public void write(ByteSink to) {
      Charges.write(charges, to.int64(handle).incarnation(incarnation));
    }

    @Override
    public @Nullable String violation() {
      return Charges.violation(handle, charges);
    }
  }

  /**
   * The news that a known member has raised its incarnation and nothing else has changed. It takes
   * a fifth of the bytes of an {@link Alive}.
   *
   * @param signature the member's signature of the {@link SignedBytes#record} with that incarnation
   */
  record Refuted(long handle, int incarnation, @Nullable Signature signature) implements Update {

    /** Creates this news without a signature. */
    public Refuted(long handle, int incarnation) {
      this(handle, incarnation, null);
    }

    static Refuted read(ByteSource in) throws MalformedPacketException {
      return new Refuted(in.int64(), in.incarnation(), in.signature());
    }

    @Override
    public void write(ByteSink to) {
      to.int64(handle).incarnation(incarnation).signature(signature);
    }

    @Override
    public @Nullable String violation() {
      return MessageRules.handle(handle);
    }
  }

  /**
   * The news that a member has left.
   *
   * @param signature the member's signature of this {@link SignedBytes#left}
   */
  record Left(long handle, int incarnation, @Nullable Signature signature) implements Update {

    /** Creates this news without a signature. */
    public Left(long handle, int incarnation) {
      this(handle, incarnation, null);
    }

    static Left read(ByteSource in) throws MalformedPacketException {
      return new Left(in.int64(), in.incarnation(), in.signature());
    }

    @Override
    public void write(ByteSink to) {
      to.int64(handle).incarnation(incarnation).signature(signature);
    }

    @Override
    public @Nullable String violation() {
      return MessageRules.handle(handle);
    }
  }

  /**
   * A run of entries of a member's state, in the order of their versions: all its entries whose
   * version is above {@code from} and at most {@code to}.
   *
   * @param from version that the receiver must hold at least, otherwise the delta does not apply; 0
   *     with a {@code target} above 0 starts a new copy
   * @param to version of the last entry, which the receiver holds afterwards
   * @param target 0 for an ordinary delta. For a reset, the receiver builds a new copy beside the
   *     visible one; the new copy is complete at this version, and replaces the visible one
   * @param purged version up to which deletions are no longer sent one by one
   * @param signature the member's signature of the {@link SignedBytes#state} that is complete with
   *     this run
   * @param hops number of members that have sent this state on, including the present sender, 1 to
   *     255; 0 if it is unknown
   */
  record State(
      long handle,
      long from,
      long to,
      long target,
      long purged,
      List<Entry> entries,
      @Nullable Signature signature,
      int hops)
      implements Update {

    /** Creates an update without a signature and without a number of hops. */
    public State(long handle, long from, long to, long target, long purged, List<Entry> entries) {
      this(handle, from, to, target, purged, entries, null);
    }

    /** Creates an update without a number of hops. */
    public State(
        long handle,
        long from,
        long to,
        long target,
        long purged,
        List<Entry> entries,
        @Nullable Signature signature) {
      this(handle, from, to, target, purged, entries, signature, 0);
    }

    /** Returns the same update with this number of hops, or with 255 if the number is higher. */
    public State withHops(int newHops) {
      return new State(
          handle, from, to, target, purged, entries, signature, Math.min(newHops, MAX_HOPS));
    }

    /** The highest number of hops that is sent. */
    public static final int MAX_HOPS = 255;

    /** The byte before the number of hops. */
    private static final int HOPS = 0x48;

    static State read(ByteSource in) throws MalformedPacketException {
      return new State(
          in.int64(),
          in.version(),
          in.version(),
          in.version(),
          in.version(),
          in.list(Limits.STATE_KEYS, Entry.LEAST_BYTES, () -> Entry.read(in)),
          in.signature(),
          in.skipMarker(HOPS) ? in.int8() : 0);
    }

    @Override
    public void write(ByteSink sink) {
      sink.int64(handle).varint(from).varint(to).varint(target).varint(purged);
      sink.list(entries, Entry::write).signature(signature);
      if (hops != 0) {
        sink.int8(HOPS).int8(hops);
      }
    }

    @Override
    public @Nullable String violation() {
      return StateRules.violation(this);
    }
  }

  /**
   * One entry of a member's state.
   *
   * @param value the value, or {@code null} for a deletion
   */
  record Entry(String key, long version, @Nullable String value) {

    private static final int LEAST_BYTES = 2 + 1 + 1;

    static Entry read(ByteSource in) throws MalformedPacketException {
      return new Entry(in.text(Limits.KEY_BYTES), in.version(), in.textOrNull(Limits.VALUE_BYTES));
    }

    void write(ByteSink to) {
      to.text(key).varint(version).textOrNull(value);
    }
  }

  /**
   * The accusation of one member, with its evidence.
   *
   * @param accuser the accuser's handle
   * @param signature the accuser's signature of this {@link SignedBytes#accusationBytes}
   */
  record Charge(long accuser, Evidence evidence, @Nullable Signature signature) {

    /** Creates an accusation without a signature. */
    public Charge(long accuser, Evidence evidence) {
      this(accuser, evidence, null);
    }
  }
}
