package io.gossip.wire;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The kinds of {@link Message}, each with its code in packets and its record. */
public enum MessageType {
  PING(1, ProbeMessage.Ping.class),
  ACK(2, ProbeMessage.Ack.class),
  WRONG_TARGET(3, ProbeMessage.WrongTarget.class),
  PING_REQ(4, ProbeMessage.PingReq.class),
  RELAYED_ACK(5, ProbeMessage.RelayedAck.class),
  NACK(6, ProbeMessage.Nack.class),
  WATCH(7, ProbeMessage.Watch.class),
  ALIVE(16, Update.Alive.class),
  SUSPECT(17, Update.Suspect.class),
  DEAD(18, Update.Dead.class),
  LEFT(19, Update.Left.class),
  STATE(20, Update.State.class),
  REFUTED(21, Update.Refuted.class),
  BUCKET_HASHES(32, RepairMessage.BucketHashes.class),
  DIGEST(33, RepairMessage.Digest.class),
  FETCH(34, RepairMessage.Fetch.class),
  OFFER(35, RepairMessage.Offer.class),
  VIEW_FILTER(36, ViewFilter.class),
  UNREACHABLE_ZONE(37, UnreachableZone.class),
  JOIN(48, JoinMessage.Join.class),
  JOIN_ACCEPTED(49, JoinMessage.JoinAccepted.class),
  JOIN_REFUSED(50, JoinMessage.JoinRefused.class),
  BUSY(51, JoinMessage.Busy.class),
  PAGE_REQUEST(52, JoinMessage.PageRequest.class),
  PAGE(53, JoinMessage.Page.class),
  INTRODUCTION(54, JoinMessage.Introduction.class),
  INTRODUCTION_ANSWER(55, JoinMessage.IntroductionAnswer.class),
  RANGE(56, RangeMessage.Range.class),
  RANGE_ACK(57, RangeMessage.RangeAck.class),
  // 64 to 66 are reserved. Members of 661aeba6 still send the first, which is skipped.
  NUMBER_LIST(72, NumberList.class),
  TABLE_ROOT(80, TableMessage.TableRoot.class),
  TABLE_ENTRY(81, TableEntry.class),
  TABLE_REQUEST(82, TableMessage.TableRequest.class),
  TABLE_PAGE(83, TableMessage.TablePage.class),
  TABLE_QUESTION(84, TableMessage.TableQuestion.class),
  TABLE_ANSWER(85, TableMessage.TableAnswer.class),
  LEASE_ENTRY(88, LeaseEntry.class),
  LEASE_SUMS(89, LeaseSums.class),
  LEASE_RENEWALS(90, LeaseRenewals.class),
  STATUS_REQUEST(96, StatusRequest.class),
  STATUS_ANSWER(97, StatusAnswer.class);

  private static final @Nullable MessageType[] BY_CODE = new @Nullable MessageType[256];
  private static final Map<Class<?>, MessageType> BY_RECORD = new LinkedHashMap<>();

  static {
    for (MessageType type : values()) {
      BY_CODE[type.code] = type;
      BY_RECORD.put(type.record, type);
    }
  }

  private final int code;
  private final Class<? extends Message> record;

  MessageType(int code, Class<? extends Message> record) {
    this.code = code;
    this.record = record;
  }

  static MessageType of(Message message) {
    return Objects.requireNonNull(BY_RECORD.get(message.getClass()));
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
