package io.gossip.wire;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A published message, or its <em>marker</em>, which only says that the message exists and how old
 * it is.
 *
 * @param publisher the handle of the process that has published it
 * @param version its number in the publisher's journal, from 1
 * @param ageMillis the sum of the times that it has spent at members
 * @param name the kind of message; empty in a marker
 * @param payload its content; in a signed marker the {@link #contentHash}, so that the signature
 *     can still be checked
 * @param signature the publisher's signature of this {@link SignedBytes#entry}
 */
public record JournalEntry(
    long publisher,
    long version,
    long ageMillis,
    String name,
    Payload payload,
    @Nullable Signature signature)
    implements Message {

  static final int HASH_BYTES = 32;

  /** Returns whether a message may have this name. */
  public static boolean isValidName(String name) {
    return !name.isEmpty() && MessageRules.text(name, Limits.KEY_BYTES) == null;
  }

  /** Returns whether the content is left out. */
  public boolean isMarker() {
    return name.isEmpty();
  }

  /** Returns the marker of this entry. */
  public JournalEntry marker() {
    return new JournalEntry(
        publisher,
        version,
        ageMillis,
        "",
        signature == null ? Payload.EMPTY : contentHash(),
        signature);
  }

  /** Returns this entry with another age. */
  public JournalEntry withAge(long millis) {
    return new JournalEntry(
        publisher, version, Math.min(millis, Limits.MAX_AGE_MILLIS), name, payload, signature);
  }

  /** Returns this entry with another signature, or with none. */
  public JournalEntry withSignature(@Nullable Signature other) {
    return new JournalEntry(publisher, version, ageMillis, name, payload, other);
  }

  /** Returns SHA-256 of the name, a zero byte and the payload. */
  public Payload contentHash() {
    if (isMarker()) {
      return payload;
    }
    return new Payload(
        Sha256.of(name.getBytes(StandardCharsets.UTF_8), new byte[1], payload.bytes()));
  }
}
