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
  JOURNAL_ROOT(64),
  JOURNAL_ENTRY(65),
  JOURNAL_DIGEST(66),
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
    if (message instanceof Message.Ping) {
      return PING;
    } else if (message instanceof Message.Ack) {
      return ACK;
    } else if (message instanceof Update update) {
      return of(update);
    } else if (message instanceof Message.WrongTarget) {
      return WRONG_TARGET;
    } else if (message instanceof Message.PingReq) {
      return PING_REQ;
    } else if (message instanceof Message.RelayedAck) {
      return RELAYED_ACK;
    } else if (message instanceof Message.Nack) {
      return NACK;
    } else if (message instanceof Message.Watch) {
      return WATCH;
    } else if (message instanceof Message.BucketHashes) {
      return BUCKET_HASHES;
    } else if (message instanceof Message.Digest) {
      return DIGEST;
    } else if (message instanceof Message.Fetch) {
      return FETCH;
    } else if (message instanceof Message.Offer) {
      return OFFER;
    } else if (message instanceof ViewFilter) {
      return VIEW_FILTER;
    } else if (message instanceof UnreachableZone) {
      return UNREACHABLE_ZONE;
    } else if (message instanceof Message.Join) {
      return JOIN;
    } else if (message instanceof Message.JoinAccepted) {
      return JOIN_ACCEPTED;
    } else if (message instanceof Message.JoinRefused) {
      return JOIN_REFUSED;
    } else if (message instanceof Message.Busy) {
      return BUSY;
    } else if (message instanceof Message.PageRequest) {
      return PAGE_REQUEST;
    } else if (message instanceof Message.Page) {
      return PAGE;
    } else if (message instanceof Message.Introduction) {
      return INTRODUCTION;
    } else if (message instanceof Message.IntroductionAnswer) {
      return INTRODUCTION_ANSWER;
    } else if (message instanceof Message.Range) {
      return RANGE;
    } else if (message instanceof Message.RangeAck) {
      return RANGE_ACK;
    } else if (message instanceof Message.JournalRoot) {
      return JOURNAL_ROOT;
    } else if (message instanceof JournalEntry) {
      return JOURNAL_ENTRY;
    } else if (message instanceof Message.JournalDigest) {
      return JOURNAL_DIGEST;
    } else if (message instanceof NumberList) {
      return NUMBER_LIST;
    } else if (message instanceof Message.TableRoot) {
      return TABLE_ROOT;
    } else if (message instanceof TableEntry) {
      return TABLE_ENTRY;
    } else if (message instanceof Message.TableRequest) {
      return TABLE_REQUEST;
    } else if (message instanceof Message.TablePage) {
      return TABLE_PAGE;
    } else if (message instanceof Message.TableQuestion) {
      return TABLE_QUESTION;
    } else if (message instanceof Message.TableAnswer) {
      return TABLE_ANSWER;
    } else if (message instanceof LeaseEntry) {
      return LEASE_ENTRY;
    } else if (message instanceof LeaseSums) {
      return LEASE_SUMS;
    } else if (message instanceof LeaseRenewals) {
      return LEASE_RENEWALS;
    } else if (message instanceof StatusRequest) {
      return STATUS_REQUEST;
    } else if (message instanceof StatusAnswer) {
      return STATUS_ANSWER;
    }
    throw new AssertionError(message);
  }

  private static MessageType of(Update update) {
    if (update instanceof Update.Alive) {
      return ALIVE;
    } else if (update instanceof Update.Suspect) {
      return SUSPECT;
    } else if (update instanceof Update.Dead) {
      return DEAD;
    } else if (update instanceof Update.Left) {
      return LEFT;
    } else if (update instanceof Update.State) {
      return STATE;
    } else if (update instanceof Update.Refuted) {
      return REFUTED;
    }
    throw new AssertionError(update);
  }
}
