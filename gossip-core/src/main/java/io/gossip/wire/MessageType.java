package io.gossip.wire;

import org.jspecify.annotations.Nullable;

/** The kinds of {@link Message} and the codes they have in packets. */
public enum MessageType {
  PING(1),
  ACK(2),
  WRONG_TARGET(3),
  PING_REQ(4),
  RELAYED_ACK(5),
  NACK(6),
  WATCH(7),
  ALIVE(16),
  SUSPECT(17),
  DEAD(18),
  LEFT(19),
  STATE(20),
  REFUTED(21),
  BUCKET_HASHES(32),
  DIGEST(33),
  FETCH(34),
  OFFER(35),
  VIEW_FILTER(36),
  UNREACHABLE_ZONE(37),
  JOIN(48),
  JOIN_ACCEPTED(49),
  JOIN_REFUSED(50),
  BUSY(51),
  PAGE_REQUEST(52),
  PAGE(53),
  INTRODUCTION(54),
  INTRODUCTION_ANSWER(55),
  RANGE(56),
  RANGE_ACK(57),
  // 64 to 66 are reserved. Members of 661aeba6 still send the first, which is skipped.
  NUMBER_LIST(72),
  TABLE_ROOT(80),
  TABLE_ENTRY(81),
  TABLE_REQUEST(82),
  TABLE_PAGE(83),
  TABLE_QUESTION(84),
  TABLE_ANSWER(85),
  LEASE_ENTRY(88),
  LEASE_SUMS(89),
  LEASE_RENEWALS(90),
  STATUS_REQUEST(96),
  STATUS_ANSWER(97);

  private static final @Nullable MessageType[] BY_CODE = new @Nullable MessageType[256];

  static {
    for (MessageType type : values()) {
      BY_CODE[type.code] = type;
    }
  }

  private final int code;

  MessageType(int code) {
    this.code = code;
  }

  /** Returns the number of this type in packets, 1 to 255. */
  public int code() {
    return code;
  }

  /** Returns the type with this code, or {@code null} if this version does not know it. */
  public static @Nullable MessageType ofCode(int code) {
    return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
  }

  /**
   * Reads a body of this type. It ignores what later versions may add: bytes after the last known
   * field, and the message of an unknown table, for which it returns {@code null}.
   */
  @Nullable Message read(ByteSource in) throws MalformedPacketException {
    return switch (this) {
      case PING -> ProbeMessage.Ping.read(in);
      case ACK -> ProbeMessage.Ack.read(in);
      case WRONG_TARGET -> ProbeMessage.WrongTarget.read(in);
      case PING_REQ -> ProbeMessage.PingReq.read(in);
      case RELAYED_ACK -> ProbeMessage.RelayedAck.read(in);
      case NACK -> ProbeMessage.Nack.read(in);
      case WATCH -> ProbeMessage.Watch.read(in);
      case ALIVE -> Update.Alive.read(in);
      case SUSPECT -> Update.Suspect.read(in);
      case DEAD -> Update.Dead.read(in);
      case LEFT -> Update.Left.read(in);
      case STATE -> Update.State.read(in);
      case REFUTED -> Update.Refuted.read(in);
      case BUCKET_HASHES -> RepairMessage.BucketHashes.read(in);
      case DIGEST -> RepairMessage.Digest.read(in);
      case FETCH -> RepairMessage.Fetch.read(in);
      case OFFER -> RepairMessage.Offer.read(in);
      case VIEW_FILTER -> ViewFilter.read(in);
      case UNREACHABLE_ZONE -> UnreachableZone.read(in);
      case JOIN -> JoinMessage.Join.read(in);
      case JOIN_ACCEPTED -> JoinMessage.JoinAccepted.read(in);
      case JOIN_REFUSED -> JoinMessage.JoinRefused.read(in);
      case BUSY -> JoinMessage.Busy.read(in);
      case PAGE_REQUEST -> JoinMessage.PageRequest.read(in);
      case PAGE -> JoinMessage.Page.read(in);
      case INTRODUCTION -> JoinMessage.Introduction.read(in);
      case INTRODUCTION_ANSWER -> JoinMessage.IntroductionAnswer.read(in);
      case RANGE -> RangeMessage.Range.read(in);
      case RANGE_ACK -> RangeMessage.RangeAck.read(in);
      case NUMBER_LIST -> NumberList.read(in);
      case TABLE_ROOT -> ofTable(in, TableMessage.TableRoot::read);
      case TABLE_ENTRY -> ofTable(in, TableEntry::read);
      case TABLE_REQUEST -> ofTable(in, TableMessage.TableRequest::read);
      case TABLE_PAGE -> ofTable(in, TableMessage.TablePage::read);
      case TABLE_QUESTION -> ofTable(in, TableMessage.TableQuestion::read);
      case TABLE_ANSWER -> ofTable(in, TableMessage.TableAnswer::read);
      case LEASE_ENTRY -> LeaseEntry.read(in);
      case LEASE_SUMS -> LeaseSums.read(in);
      case LEASE_RENEWALS -> LeaseRenewals.read(in);
      case STATUS_REQUEST -> StatusRequest.read(in);
      case STATUS_ANSWER -> StatusAnswer.read(in);
    };
  }

  private static @Nullable Message ofTable(ByteSource in, TableFields fields)
      throws MalformedPacketException {
    TableName table = TableName.ofCode(in.int8());
    return table == null ? null : fields.read(table, in);
  }

  /** Reads the fields of a message that follow its table. */
  private interface TableFields {
    Message read(TableName table, ByteSource in) throws MalformedPacketException;
  }
}
