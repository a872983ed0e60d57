package io.gossip.wire;

/** The limits of the protocol. A packet that exceeds one of them is malformed. */
public final class Limits {
  /**
   * Highest version of a member's state: 2^56 - 1, eight bytes as a varint, so that an {@link
   * ProbeMessage.Ack} is never larger than the {@link ProbeMessage.Ping} it answers.
   */
  public static final long MAX_STATE_VERSION = (1L << 56) - 1;

  /** Highest generation; its year is beyond two million. */
  public static final long MAX_GENERATION = (1L << 56) - 1;

  /** Keys of one member's state, deletions included. */
  public static final int STATE_KEYS = 64;

  /** Bytes of UTF-8 in a key. */
  public static final int KEY_BYTES = 128;

  /** Bytes of UTF-8 in a value. */
  public static final int VALUE_BYTES = 1024;

  /** Bytes of UTF-8 in all keys and values of one member together. */
  public static final int STATE_BYTES = 8 * 1024;

  /** The most accusers in one {@link Update.Suspect} or {@link Update.Dead}. */
  public static final int CHARGES = 5;

  /**
   * The most bits in the bucket numbers of a {@link RepairMessage.BucketHashes}. With this limit,
   * the hashes of all buckets fit into one datagram.
   */
  public static final int BUCKET_BITS = 7;

  /** Alternatives named in a {@link JoinMessage.Busy}. */
  public static final int ALTERNATIVES = 8;

  /** The most members, and the most addresses of seeds, in an introduction. */
  public static final int INTRODUCED = 256;

  /** Bytes of UTF-8 in the detail of a refusal. */
  public static final int DETAIL_BYTES = 256;

  /** Bytes of a cluster's name. */
  public static final int CLUSTER_BYTES = 128;

  /** Bytes of one frame on a stream, its length field not counted. */
  public static final int FRAME_BYTES = 64 * 1024;

  /** Smallest budget of a datagram: the largest single message must fit. */
  public static final int MIN_DATAGRAM_BYTES = 1280;

  /** The highest count or time in a {@link RangeMessage.Range}: three bytes as a varint. */
  public static final int MAX_RANGE_NUMBER = (1 << 21) - 1;

  /** The highest age or duration on the wire, in milliseconds: 34 years. */
  public static final long MAX_AGE_MILLIS = 1L << 40;

  /** Bytes of UTF-8 in the key of a {@link TableEntry}. */
  public static final int TABLE_KEY_BYTES = 256;

  /** Bytes of its key and value together. A signed entry then fits the smallest datagram. */
  public static final int TABLE_ENTRY_BYTES = 900;

  /** The highest stamp of a {@link TableEntry}, which JSON still holds exactly. */
  public static final long MAX_STAMP = (1L << 53) - 1;

  /** The earlier writes that a {@link TableEntry} lists. */
  public static final int REPLACED_WRITES = 4;

  /** The hashes in a {@link TableMessage.TableRequest}. */
  public static final int TABLE_HASHES = 48;

  /** Bytes of the detail in a {@link TableMessage.TableAnswer}. */
  public static final int TABLE_DETAIL_BYTES = 900;

  /** The numbers of one member. */
  public static final int NUMBERS = 4;

  /** Bytes of UTF-8 in the key of a {@link LeaseEntry}. */
  public static final int LEASE_KEY_BYTES = 1024;

  /** Bytes of its encoded {@link Fields}. */
  public static final int FIELDS_BYTES = 32 * 1024;

  /** The same for a note, so that it fits into one frame with its lease. */
  public static final int NOTE_BYTES = 1024;

  /** The longest duration of a lease: a year. */
  public static final int LEASE_SECONDS = 365 * 24 * 3600;

  /** The sums in {@link LeaseSums}. */
  public static final int LEASE_BUCKETS = 2048;

  /** Bytes of UTF-8 in the origin of a {@link StatusRequest}. */
  public static final int ORIGIN_BYTES = 600;

  private Limits() {}

  /** Returns whether a published message may have this name. */
  public static boolean isMessageName(String name) {
    return !name.isEmpty() && MessageRules.text(name, KEY_BYTES) == null;
  }
}
