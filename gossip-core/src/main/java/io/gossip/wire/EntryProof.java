package io.gossip.wire;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a {@link TableEntry} that people do not read, with its hash. Users store these
 * bytes, so fields may only be added at the end.
 */
public final class EntryProof {
  private static final int MOST_BYTES = 128;

  private EntryProof() {}

  /** Returns the proof of a valid entry. */
  public static byte[] of(TableEntry entry) {
    ByteBuffer bytes = ByteBuffer.allocate(MOST_BYTES);
    ByteSink to = ByteSink.into(bytes);
    to.int8(entry.table().code).int64(entry.hash());
    to.list(entry.replaced(), TableEntry.Write::write).signature(entry.signature());
    return Arrays.copyOf(bytes.array(), to.count());
  }

  /** Returns the entry with these parts; {@code null} if the proof is not theirs. */
  public static @Nullable TableEntry entry(
      String key, @Nullable String value, long stamp, String writer, byte[] proof) {
    ByteSource in = new ByteSource(ByteBuffer.wrap(proof));
    try {
      TableName table = TableName.ofCode(in.int8());
      if (table == null) {
        return null;
      }
      long hash = in.int64();
      TableEntry entry =
          new TableEntry(
              table, key, value, stamp, writer, TableEntry.Write.readAll(in), in.signature());
      return entry.isValid() && entry.hash() == hash ? entry : null;
    } catch (MalformedPacketException e) {
      return null;
    }
  }
}
