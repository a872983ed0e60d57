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
   * Returns the type of a message. This is the only place that lists the classes of all messages
   * with their types.
   */
  public static MessageType of(Message message) {
    return switch (message) {
      case Message.Ping _ -> PING;
      case Message.Ack _ -> ACK;
      case Update.Alive _ -> ALIVE;
      case Update.Suspect _ -> SUSPECT;
      case Update.Dead _ -> DEAD;
      case Update.Left _ -> LEFT;
      case Update.State _ -> STATE;
      case Update.Refuted _ -> REFUTED;
      case Message.WrongTarget _ -> WRONG_TARGET;
      case Message.PingReq _ -> PING_REQ;
      case Message.RelayedAck _ -> RELAYED_ACK;
      case Message.Nack _ -> NACK;
      case Message.Watch _ -> WATCH;
      case Message.BucketHashes _ -> BUCKET_HASHES;
      case Message.Digest _ -> DIGEST;
      case Message.Fetch _ -> FETCH;
      case Message.Offer _ -> OFFER;
      case ViewFilter _ -> VIEW_FILTER;
      case UnreachableZone _ -> UNREACHABLE_ZONE;
      case Message.Join _ -> JOIN;
      case Message.JoinAccepted _ -> JOIN_ACCEPTED;
      case Message.JoinRefused _ -> JOIN_REFUSED;
      case Message.Busy _ -> BUSY;
      case Message.PageRequest _ -> PAGE_REQUEST;
      case Message.Page _ -> PAGE;
      case Message.Introduction _ -> INTRODUCTION;
      case Message.IntroductionAnswer _ -> INTRODUCTION_ANSWER;
      case Message.Range _ -> RANGE;
      case Message.RangeAck _ -> RANGE_ACK;
      case NumberList _ -> NUMBER_LIST;
      case Message.TableRoot _ -> TABLE_ROOT;
      case TableEntry _ -> TABLE_ENTRY;
      case Message.TableRequest _ -> TABLE_REQUEST;
      case Message.TablePage _ -> TABLE_PAGE;
      case Message.TableQuestion _ -> TABLE_QUESTION;
      case Message.TableAnswer _ -> TABLE_ANSWER;
      case LeaseEntry _ -> LEASE_ENTRY;
      case LeaseSums _ -> LEASE_SUMS;
      case LeaseRenewals _ -> LEASE_RENEWALS;
      case StatusRequest _ -> STATUS_REQUEST;
      case StatusAnswer _ -> STATUS_ANSWER;
    };
  }
}
