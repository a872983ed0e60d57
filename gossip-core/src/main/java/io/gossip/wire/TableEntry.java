package io.gossip.wire;

import io.gossip.membership.NodeId;
import io.gossip.membership.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * One write of a key in a table.
 *
 * @param value {@code null} for a deletion
 * @param stamp a hybrid logical clock: milliseconds since 1970, but above the stamp of the entry
 *     that it replaced
 * @param writer the id of the node that has written it
 * @param replaced the last write of this key by each of the latest other writers, the newest first
 * @param signature the authority's signature of {@link SignedBytes#tableEntry}
 */
public record TableEntry(
    TableName table,
    String key,
    @Nullable String value,
    long stamp,
    String writer,
    List<Write> replaced,
    @Nullable Signature signature)
    implements TableMessage {

  /**
   * An earlier write.
   *
   * @param writer the CRC-32C of its writer's id
   */
  public record Write(long writer, long stamp) {

    private static final long MAX_CHECKSUM = 0xFFFF_FFFFL;

    static List<Write> readAll(ByteSource in) throws MalformedPacketException {
      return in.list(
          Limits.REPLACED_WRITES,
          1 + 1,
          () -> new Write(in.varint(MAX_CHECKSUM), in.varint(Limits.MAX_STAMP)));
    }

    void write(ByteSink to) {
      to.varint(writer).varint(stamp);
    }
  }

  /** Returns the unsigned write that follows this one. */
  public TableEntry next(@Nullable String newValue, long millis, String newWriter) {
    List<Write> earlier =
        Stream.concat(Stream.of(new Write(checksum(writer), stamp)), replaced.stream())
            .filter(write -> write.writer != checksum(newWriter))
            .limit(Limits.REPLACED_WRITES)
            .toList();
    return new TableEntry(
        table, key, newValue, Math.max(millis, stamp + 1), newWriter, earlier, null);
  }

  /** Returns this entry with another signature, or with none. */
  public TableEntry withSignature(@Nullable Signature other) {
    return new TableEntry(table, key, value, stamp, writer, replaced, other);
  }

  /** Returns whether this entry wins against another one of its key. */
  public boolean winsAgainst(@Nullable TableEntry other) {
    return other == null
        || stamp > other.stamp
        || (stamp == other.stamp && Long.compareUnsigned(hash(), other.hash()) > 0);
  }

  /** Returns whether this entry is known to follow on an older one of its key. */
  private boolean follows(TableEntry older) {
    return writer.equals(older.writer)
        || replaced.stream()
            .anyMatch(
                write -> write.writer == checksum(older.writer) && write.stamp >= older.stamp);
  }

  /**
   * Returns whether this entry replaces another value that its writer did not know. If more writers
   * have followed than an entry lists, that is in doubt, and holds only for the one that needs to
   * know.
   *
   * @param reader the id of the node that asks
   */
  public boolean conflictsWith(TableEntry older, String reader) {
    boolean isInDoubt =
        replaced.size() == Limits.REPLACED_WRITES
            && replaced.get(replaced.size() - 1).stamp > older.stamp;
    return !Objects.equals(value, older.value)
        && !follows(older)
        && (!isInDoubt || reader.equals(older.writer));
  }

  /** Returns the bytes of key and value in UTF-8. */
  public int size() {
    return Utf8.length(key) + (value == null ? 0 : Utf8.length(value));
  }

  /** Returns the first 8 bytes of the SHA-256 of all but the signature. */
  public long hash() {
    return ByteBuffer.wrap(Sha256.of(SignedBytes.tableEntry(0, this))).getLong();
  }

  /** Returns whether members accept an entry of this form. */
  public boolean isValid() {
    return violation() == null;
  }

  static TableEntry read(TableName table, ByteSource in) throws MalformedPacketException {
    return new TableEntry(
        table,
        in.text(Limits.TABLE_KEY_BYTES),
        in.textOrNull(Limits.TABLE_ENTRY_BYTES),
        in.varint(Limits.MAX_STAMP),
        in.text(NodeId.MAX_BYTES),
        Write.readAll(in),
        in.signature());
  }

  @Override
  public void write(ByteSink to) {
    to.int8(table.code).text(key).textOrNull(value).varint(stamp).text(writer);
    to.list(replaced, Write::write).signature(signature);
  }

  @Override
  public @Nullable String violation() {

    if (key.isEmpty() || !NodeId.isValid(writer)) {
      return "an empty key or an invalid writer";
    }
    if ((value != null && Utf8.length(value) < 0) || size() > Limits.TABLE_ENTRY_BYTES) {
      return "a value that is no text or too long";
    }
    if (stamp < 0 || stamp > Limits.MAX_STAMP || replaced.size() > Limits.REPLACED_WRITES) {
      return "a stamp or a count out of range";
    }
    for (Write write : replaced) {
      if (write.stamp() < 0
          || write.stamp() >= stamp
          || write.writer() < 0
          || write.writer() > Write.MAX_CHECKSUM) {
        return "a replaced write out of range";
      }
    }
    return MessageRules.text(key, Limits.TABLE_KEY_BYTES);
  }

  private static long checksum(String writer) {
    CRC32C checksum = new CRC32C();
    checksum.update(writer.getBytes(StandardCharsets.UTF_8));
    return checksum.getValue();
  }
}
