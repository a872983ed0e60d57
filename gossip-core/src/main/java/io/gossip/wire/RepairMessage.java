package io.gossip.wire;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A message with which two members compare their views (anti-entropy). */
public sealed interface RepairMessage extends Message
    permits RepairMessage.BucketHashes,
        RepairMessage.Digest,
        RepairMessage.Fetch,
        RepairMessage.Offer,
        ViewFilter {

  /**
   * The view hashes of several buckets. A bucket consists of the active members whose handles begin
   * with the number of the bucket, in their first {@code bits} bits.
   *
   * @param bits 1 to {@value Limits#BUCKET_BITS}
   * @param first number of the first of these buckets
   */
  record BucketHashes(int bits, int first, List<Long> sums) implements RepairMessage {

    static BucketHashes read(ByteSource in) throws MalformedPacketException {
      return new BucketHashes(in.int8(), (int) in.varint(0xFFFF), in.longs());
    }

    @Override
    public void write(ByteSink to) {
      to.int8(bits).varint(first).longs(sums);
    }

    @Override
    public @Nullable String violation() {
      if (bits < 1 || bits > Limits.BUCKET_BITS) {
        return "a number of bits that is not from 1 to " + Limits.BUCKET_BITS;
      }
      return first < 0 || sums.isEmpty() || sums.size() > (1 << bits) - first
          ? "buckets that do not exist"
          : null;
    }
  }

  /**
   * Lists all active members that the sender knows in a range of handles: from {@code from} to
   * {@code to}, both included, compared as unsigned numbers.
   */
  record Digest(long from, long to, List<DigestEntry> entries) implements RepairMessage {

    static Digest read(ByteSource in) throws MalformedPacketException {
      return new Digest(in.int64(), in.int64(), DigestEntry.readAll(in));
    }

    @Override
    public void write(ByteSink sink) {
      sink.int64(from).int64(to).list(entries, DigestEntry::write);
    }

    @Override
    public @Nullable String violation() {
      for (int i = 0; i < entries.size(); i++) {
        long handle = entries.get(i).handle;
        if (Long.compareUnsigned(handle, from) < 0 || Long.compareUnsigned(handle, to) > 0) {
          return "an entry out of the range";
        }
        if (i > 0 && Long.compareUnsigned(handle, entries.get(i - 1).handle) <= 0) {
          return "entries out of order";
        }
      }
      return MessageRules.first(MessageRules.range(from, to), DigestEntry.violation(entries, 0));
    }
  }

  /**
   * Asks for records; answered with {@link Update}s.
   *
   * @param entries the requested members, with the version of each state that the sender holds; -1
   *     if it does not know the member
   */
  record Fetch(List<DigestEntry> entries) implements RepairMessage {

    static Fetch read(ByteSource in) throws MalformedPacketException {
      return new Fetch(DigestEntry.readAll(in));
    }

    @Override
    public void write(ByteSink to) {
      to.list(entries, DigestEntry::write);
    }

    @Override
    public @Nullable String violation() {
      return DigestEntry.violation(entries, -1);
    }
  }

  /**
   * Lists the members about which the sender knows more than the receiver's {@link Digest} or
   * {@link ViewFilter} showed. It is used if the records are too many to be sent at once.
   *
   * @param entries active members as the sender knows them
   */
  record Offer(List<DigestEntry> entries) implements RepairMessage {

    static Offer read(ByteSource in) throws MalformedPacketException {
      return new Offer(DigestEntry.readAll(in));
    }

    @Override
    public void write(ByteSink to) {
      to.list(entries, DigestEntry::write);
    }

    @Override
    public @Nullable String violation() {
      return DigestEntry.violation(entries, 0);
    }
  }

  /** One line of a {@link Digest}, a {@link Fetch} or an {@link Offer}. */
  record DigestEntry(long handle, int incarnation, long stateVersion) {

    private static final int LEAST_BYTES = 8 + 1 + 1;

    static List<DigestEntry> readAll(ByteSource in) throws MalformedPacketException {
      return in.list(
          Integer.MAX_VALUE,
          LEAST_BYTES,
          () ->
              new DigestEntry(
                  in.int64(), in.incarnation(), in.varint(Limits.MAX_STATE_VERSION + 1) - 1));
    }

    /** Writes the version plus one, so that 0 stands for a member that is not known. */
    void write(ByteSink to) {
      to.int64(handle).incarnation(incarnation).varint(stateVersion + 1);
    }

    static @Nullable String violation(List<DigestEntry> entries, long leastVersion) {
      for (DigestEntry entry : entries) {
        if (entry.handle == 0) {
          return "an entry with handle 0";
        }
        if (entry.stateVersion < leastVersion || entry.stateVersion > Limits.MAX_STATE_VERSION) {
          return "a state version out of range";
        }
      }
      return null;
    }
  }
}
