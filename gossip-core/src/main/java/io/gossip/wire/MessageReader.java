package io.gossip.wire;

import static io.gossip.wire.MalformedPacketException.malformed;

import io.gossip.membership.Evidence;
import io.gossip.membership.Member;
import io.gossip.membership.NodeId;
import io.gossip.membership.ProtocolRange;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the bodies of all messages. It is the counterpart of {@link MessageWriter}. */
final class MessageReader {

  private static final int LEAST_ADDRESS = 1 + 4 + 2;
  private static final int LEAST_CHARGE = 8 + 1;
  private static final int LEAST_ENTRY = 2 + 1 + 1;
  private static final int LEAST_DIGEST_ENTRY = 8 + 1 + 1;

  private MessageReader() {}

  /** Reads the fields of a message that follow its table. */
  private interface TableFields {
    Message read(TableName table) throws MalformedPacketException;
  }

  /**
   * Reads a body. It ignores what later versions may add: bytes after the last known field, and the
   * message of an unknown table, for which it returns {@code null}.
   */
  static @Nullable Message read(MessageType type, ByteSource in) throws MalformedPacketException {
    Message message = body(type, in);
    String violation = message == null ? null : MessageRules.violation(message);
    if (violation != null) {
      throw malformed(violation);
    }
    return message;
  }

  private static @Nullable Message body(MessageType type, ByteSource in)
      throws MalformedPacketException {
    return switch (type) {
      case PING -> {
        Message.Ping ping = new Message.Ping(in.int64(), in.int64());
        in.skip(MessageWriter.PING_RESERVED); // without these bytes, the answer could be larger
        yield ping;
      }
      case ACK -> new Message.Ack(in.int64(), version(in));
      case WRONG_TARGET -> new Message.WrongTarget(in.int64(), in.int64());
      case PING_REQ -> {
        Message.PingReq request = new Message.PingReq(in.int64(), in.int64());
        in.skip(MessageWriter.PING_REQ_RESERVED);
        yield request;
      }
      case RELAYED_ACK -> new Message.RelayedAck(in.int64(), in.int64(), in.incarnation());
      case NACK -> new Message.Nack(in.int64(), in.int64());
      case WATCH -> new Message.Watch(in.int64(), in.int64());
      case ALIVE -> alive(in);
      case SUSPECT -> new Update.Suspect(in.int64(), in.incarnation(), charges(in));
      case DEAD -> new Update.Dead(in.int64(), in.incarnation(), charges(in));
      case LEFT -> new Update.Left(in.int64(), in.incarnation(), signature(in));
      case STATE ->
          new Update.State(
              in.int64(),
              version(in),
              version(in),
              version(in),
              version(in),
              entries(in),
              signature(in),
              in.skipMarker(MessageWriter.HOPS) ? in.int8() : 0);
      case REFUTED -> new Update.Refuted(in.int64(), in.incarnation(), signature(in));
      case BUCKET_HASHES -> new Message.BucketHashes(in.int8(), (int) in.varint(0xFFFF), sums(in));
      case DIGEST -> new Message.Digest(in.int64(), in.int64(), digestEntries(in));
      case FETCH -> new Message.Fetch(digestEntries(in));
      case VIEW_FILTER -> new ViewFilter(in.int64(), in.int64(), in.int64(), sums(in));
      case UNREACHABLE_ZONE -> UnreachableZone.read(in);
      case OFFER -> new Message.Offer(digestEntries(in));
      case JOIN ->
          new Message.Join(
              in.int64(),
              in.skipMarker(MessageWriter.ADDITIONAL),
              in.skipMarker(MessageWriter.VIA) ? in.int64() : Message.Join.SEED);
      case JOIN_ACCEPTED ->
          new Message.JoinAccepted(in.int64(), (int) in.varint(Integer.MAX_VALUE));
      case JOIN_REFUSED ->
          new Message.JoinRefused(
              in.int64(),
              RefusalReason.ofCode(in.int8()),
              in.varint(Limits.MAX_GENERATION),
              in.text(Limits.DETAIL_BYTES));
      case BUSY -> new Message.Busy(in.int64(), addresses(in, Limits.ALTERNATIVES));
      case PAGE_REQUEST -> new Message.PageRequest(in.int64());
      case PAGE -> new Message.Page(in.int64());
      case INTRODUCTION ->
          new Message.Introduction(
              in.int64(), in.address(), sums(in), addresses(in, Limits.INTRODUCED));
      case INTRODUCTION_ANSWER ->
          new Message.IntroductionAnswer(in.int64(), Proof.ofCode(in.int8()));
      case RANGE ->
          new Message.Range(in.int64(), in.int64(), in.int64(), rangeNumber(in), rangeNumber(in));
      case RANGE_ACK ->
          new Message.RangeAck(in.int64(), RangeStatus.ofCode(in.int8()), rangeNumber(in));
      case NUMBER_LIST -> NumberList.read(in);
      case TABLE_ROOT -> ofTable(in, table -> new Message.TableRoot(table, in.int64()));
      case TABLE_ENTRY -> ofTable(in, table -> TableFormat.readEntry(table, in));
      case TABLE_REQUEST ->
          ofTable(
              in,
              table ->
                  new Message.TableRequest(table, in.int64(), in.int64(), in.int64(), sums(in)));
      case TABLE_PAGE ->
          ofTable(
              in,
              table ->
                  new Message.TablePage(
                      table, in.int64(), in.int64(), in.int64(), (in.int8() & 1) != 0));
      case TABLE_QUESTION ->
          ofTable(in, table -> new Message.TableQuestion(table, in.int64(), in.int64()));
      case TABLE_ANSWER -> ofTable(in, table -> TableFormat.readAnswer(table, in));
      case LEASE_ENTRY -> LeaseEntry.read(in);
      case LEASE_SUMS -> new LeaseSums((int) in.varint(Integer.MAX_VALUE), sums(in));
      case LEASE_RENEWALS -> new LeaseRenewals(sums(in));
      case STATUS_REQUEST -> StatusRequest.read(in);
      case STATUS_ANSWER -> new StatusAnswer(in.int64(), in.int64(), (in.int8() & 1) != 0);
    };
  }

  private static @Nullable Message ofTable(ByteSource in, TableFields fields)
      throws MalformedPacketException {
    TableName table = TableName.ofCode(in.int8());
    return table == null ? null : fields.read(table);
  }

  private static long version(ByteSource in) throws MalformedPacketException {
    return in.varint(Limits.MAX_STATE_VERSION);
  }

  private static Update.Alive alive(ByteSource in) throws MalformedPacketException {
    String id = in.text(NodeId.MAX_BYTES);
    if (!NodeId.isValid(id)) {
      throw malformed("an invalid id");
    }
    long generation = in.varint(Limits.MAX_GENERATION);
    int incarnation = in.incarnation();
    InetSocketAddress address = in.address();
    String zone = in.text(Member.MAX_ZONE_BYTES);
    int min = in.int8();
    int max = in.int8();
    if (!ProtocolRange.isValid(min, max)) {
      throw malformed("an invalid range of versions");
    }
    long stateVersion = version(in);
    OwnerKey owner = null;
    Signature signature = null;
    if (isSigned(in)) {
      boolean lasting = (in.int8() & 1) != 0;
      owner = new OwnerKey(in.bytes(OwnerKey.BYTES), lasting);
      signature = new Signature(in.bytes(Signature.BYTES));
    }
    return new Update.Alive(
        new NodeId(id),
        generation,
        incarnation,
        address,
        zone,
        new ProtocolRange(min, max),
        stateVersion,
        owner,
        signature);
  }

  private static boolean isSigned(ByteSource in) {
    return in.skipMarker(MessageWriter.SIGNED);
  }

  static @Nullable Signature signature(ByteSource in) throws MalformedPacketException {
    return isSigned(in) ? new Signature(in.bytes(Signature.BYTES)) : null;
  }

  private static List<Update.Charge> charges(ByteSource in) throws MalformedPacketException {
    int count = in.count(Limits.CHARGES, LEAST_CHARGE);
    List<Update.Charge> charges = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      long accuser = in.int64();
      Evidence evidence = EvidenceCode.evidence(in.int8());
      if (evidence == null) {
        throw malformed("evidence of an unknown kind");
      }
      charges.add(new Update.Charge(accuser, evidence));
    }
    if (isSigned(in)) {
      int signed = in.int8();
      for (int i = 0; i < count; i++) {
        if ((signed & 1 << i) != 0) {
          Update.Charge charge = charges.get(i);
          Signature signature = new Signature(in.bytes(Signature.BYTES));
          charges.set(i, new Update.Charge(charge.accuser(), charge.evidence(), signature));
        }
      }
    }
    return Collections.unmodifiableList(charges);
  }

  private static List<Update.Entry> entries(ByteSource in) throws MalformedPacketException {
    int count = in.count(Limits.STATE_KEYS, LEAST_ENTRY);
    List<Update.Entry> entries = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      entries.add(
          new Update.Entry(
              in.text(Limits.KEY_BYTES), version(in), in.textOrNull(Limits.VALUE_BYTES)));
    }
    return Collections.unmodifiableList(entries);
  }

  private static List<Long> sums(ByteSource in) throws MalformedPacketException {
    int count = in.count(1 << 16, Long.BYTES);
    List<Long> sums = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      sums.add(in.int64());
    }
    return Collections.unmodifiableList(sums);
  }

  private static List<Message.DigestEntry> digestEntries(ByteSource in)
      throws MalformedPacketException {
    int count = in.count(Integer.MAX_VALUE, LEAST_DIGEST_ENTRY);
    List<Message.DigestEntry> entries = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      long handle = in.int64();
      int incarnation = in.incarnation();
      // The packet contains the version plus one. 0 means that the member itself is not known.
      long stateVersion = in.varint(Limits.MAX_STATE_VERSION + 1) - 1;
      entries.add(new Message.DigestEntry(handle, incarnation, stateVersion));
    }
    return Collections.unmodifiableList(entries);
  }

  private static List<InetSocketAddress> addresses(ByteSource in, int most)
      throws MalformedPacketException {
    int count = in.count(most, LEAST_ADDRESS);
    List<InetSocketAddress> addresses = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      addresses.add(in.address());
    }
    return Collections.unmodifiableList(addresses);
  }

  private static int rangeNumber(ByteSource in) throws MalformedPacketException {
    return (int) in.varint(Limits.MAX_RANGE_NUMBER);
  }
}
