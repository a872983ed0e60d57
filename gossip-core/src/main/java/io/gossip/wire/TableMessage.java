package io.gossip.wire;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A message about one of the tables that all members hold together. */
public sealed interface TableMessage extends AddOnMessage
    permits TableMessage.TableRoot,
        TableEntry,
        TableMessage.TableRequest,
        TableMessage.TablePage,
        TableMessage.TableQuestion,
        TableMessage.TableAnswer {

  TableName table();

  /** The sum of the {@linkplain TableEntry#hash hashes} of all entries in the sender's table. */
  record TableRoot(TableName table, long sum) implements TableMessage {

    static TableRoot read(TableName table, ByteSource in) throws MalformedPacketException {
      return new TableRoot(table, in.int64());
    }

    @Override
    public void write(ByteSink to) {
      to.int8(table.code).int64(sum);
    }
  }

  /**
   * Asks for the entries with hashes from {@code from} to {@code to}, both included, compared as
   * unsigned numbers.
   *
   * @param held the hashes in this range that the sender has already
   */
  record TableRequest(TableName table, long nonce, long from, long to, List<Long> held)
      implements TableMessage {

    /** Returns a request that asks for no entries, but only for the root. */
    public static TableRequest forRoot(TableName table, long nonce) {
      return new TableRequest(table, nonce, 0, 0, List.of());
    }

    /** Returns whether this request asks only for the root. */
    public boolean isForRoot() {
      return to == 0;
    }

    static TableRequest read(TableName table, ByteSource in) throws MalformedPacketException {
      return new TableRequest(table, in.int64(), in.int64(), in.int64(), in.longs());
    }

    @Override
    public void write(ByteSink sink) {
      sink.int8(table.code).int64(nonce).int64(from).int64(to).longs(held);
    }

    @Override
    public @Nullable String violation() {
      return held.size() > Limits.TABLE_HASHES ? "too many hashes" : MessageRules.range(from, to);
    }
  }

  /**
   * Answers a {@link TableRequest}, behind the entries in the same packet.
   *
   * @param last the hash up to which the request is answered
   * @param sum as in {@link TableRoot}
   * @param isWhole {@code false} if the sender may still lack entries itself, or does not hold the
   *     table
   */
  record TablePage(TableName table, long nonce, long last, long sum, boolean isWhole)
      implements TableMessage {

    static TablePage read(TableName table, ByteSource in) throws MalformedPacketException {
      return new TablePage(table, in.int64(), in.int64(), in.int64(), in.flag());
    }

    @Override
    public void write(ByteSink to) {
      to.int8(table.code).int64(nonce).int64(last).int64(sum).flag(isWhole);
    }
  }

  /** Asks what the application of a member does with the entry that has this hash. */
  record TableQuestion(TableName table, long nonce, long hash) implements TableMessage {

    static TableQuestion read(TableName table, ByteSource in) throws MalformedPacketException {
      return new TableQuestion(table, in.int64(), in.int64());
    }

    @Override
    public void write(ByteSink to) {
      to.int8(table.code).int64(nonce).int64(hash);
    }
  }

  /**
   * Answers a {@link TableQuestion}.
   *
   * @param detail the reason for people; may be empty
   */
  record TableAnswer(TableName table, long nonce, EntryUse use, String detail)
      implements TableMessage {

    static TableAnswer read(TableName table, ByteSource in) throws MalformedPacketException {
      return new TableAnswer(
          table, in.int64(), EntryUse.ofCode(in.int8()), in.text(Limits.TABLE_DETAIL_BYTES));
    }

    @Override
    public void write(ByteSink to) {
      to.int8(table.code).int64(nonce).int8(use.code).text(detail);
    }

    @Override
    public @Nullable String violation() {
      return MessageRules.text(detail, Limits.TABLE_DETAIL_BYTES);
    }
  }
}
