package io.gossip.wire;

import io.gossip.membership.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * One write of a lease, or of the note that an operator has added to it.
 *
 * @param stamp milliseconds since 1970, but above the stamp of the write that it replaced
 * @param revision counts the expiries of this write and their refutations. It is odd while the
 *     lease is expired. So neither can undo a later write.
 * @param seconds how long the lease lasts without a renewal; 0 for a note
 * @param fields none for a deletion
 * @param signature the authority's signature of {@link SignedBytes#leaseEntry}
 */
public record LeaseEntry(
    String key,
    long stamp,
    long revision,
    int seconds,
    Fields fields,
    @Nullable Signature signature)
    implements AddOnMessage {

  /** Returns the number that stands for a key in {@link LeaseRenewals}. */
  public static long hashOfKey(String key) {
    return ByteBuffer.wrap(Sha256.of(key.getBytes(StandardCharsets.UTF_8))).getLong();
  }

  public boolean isNote() {
    return seconds == 0;
  }

  public boolean isExpired() {
    return revision % 2 == 1;
  }

  public boolean isInForce() {
    return !isExpired() && !fields.isEmpty();
  }

  /** Returns the unsigned expiry of this entry, or the refutation of its expiry. */
  public LeaseEntry nextRevision() {
    return new LeaseEntry(key, stamp, revision + 1, seconds, fields, null);
  }

  public LeaseEntry withSignature(@Nullable Signature other) {
    return new LeaseEntry(key, stamp, revision, seconds, fields, other);
  }

  /** Returns whether this entry wins against another one of its key and kind. */
  public boolean winsAgainst(@Nullable LeaseEntry other) {
    if (other == null || stamp != other.stamp) {
      return other == null || stamp > other.stamp;
    }
    return revision != other.revision
        ? revision > other.revision
        : !equals(other) && Long.compareUnsigned(hash(), other.hash()) > 0;
  }

  /** Returns the first 8 bytes of the SHA-256 of all but the signature. */
  public long hash() {
    return ByteBuffer.wrap(Sha256.of(SignedBytes.leaseEntry(0, this))).getLong();
  }

  @Override
  public @Nullable String violation() {
    if (Math.min(stamp, revision) < 0 || Math.max(stamp, revision) > Limits.MAX_STAMP) {
      return "a stamp or revision out of range";
    }
    if (seconds < 0 || seconds > Limits.LEASE_SECONDS) {
      return "a duration of more than " + Limits.LEASE_SECONDS + " seconds";
    }
    if (isNote() && fields.size() > Limits.NOTE_BYTES) {
      return "a note of more than " + Limits.NOTE_BYTES + " bytes";
    }
    return MessageRules.text(key, Limits.LEASE_KEY_BYTES);
  }

  @Override
  public void write(ByteSink to) {
    to.text(key).varint(stamp).varint(revision).varint(seconds);
    fields.write(to);
    to.signature(signature);
  }

  static LeaseEntry read(ByteSource in) throws MalformedPacketException {
    return new LeaseEntry(
        in.text(Limits.LEASE_KEY_BYTES),
        in.varint(Limits.MAX_STAMP),
        in.varint(Limits.MAX_STAMP),
        (int) in.varint(Limits.LEASE_SECONDS),
        Fields.read(in),
        in.signature());
  }
}
