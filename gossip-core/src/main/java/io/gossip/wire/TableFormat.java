package io.gossip.wire;

import io.gossip.membership.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The bytes and the {@link MessageRules} of the messages for tables. */
final class TableFormat {
  private static final long MAX_CHECKSUM = 0xFFFF_FFFFL;
  private static final int LEAST_WRITE = 1 + 1;

  private TableFormat() {}

  static void write(Message.TableRoot root, ByteSink to) {
    to.int8(root.table().code);
    to.int64(root.sum());
  }

  static void write(TableEntry entry, ByteSink to) {
    to.int8(entry.table().code);
    to.text(entry.key());
    to.textOrNull(entry.value());
    to.varint(entry.stamp());
    to.text(entry.writer());
    writeReplaced(entry, to);
    MessageWriter.signature(entry.signature(), to);
  }

  static void write(Message.TableRequest request, ByteSink to) {
    to.int8(request.table().code);
    to.int64(request.nonce());
    to.int64(request.from());
    to.int64(request.to());
    to.varint(request.held().size());
    request.held().forEach(to::int64);
  }

  static void write(Message.TablePage page, ByteSink to) {
    to.int8(page.table().code);
    to.int64(page.nonce());
    to.int64(page.last());
    to.int64(page.sum());
    to.int8(page.isWhole() ? 1 : 0);
  }

  static void write(Message.TableQuestion question, ByteSink to) {
    to.int8(question.table().code);
    to.int64(question.nonce());
    to.int64(question.hash());
  }

  static void write(Message.TableAnswer answer, ByteSink to) {
    to.int8(answer.table().code);
    to.int64(answer.nonce());
    to.int8(answer.use().code);
    to.text(answer.detail());
  }

  static void writeReplaced(TableEntry entry, ByteSink to) {
    to.varint(entry.replaced().size());
    for (TableEntry.Write write : entry.replaced()) {
      to.varint(write.writer());
      to.varint(write.stamp());
    }
  }

  static Message.TableAnswer readAnswer(TableName table, ByteSource in)
      throws MalformedPacketException {
    return new Message.TableAnswer(
        table, in.int64(), EntryUse.ofCode(in.int8()), in.text(Limits.TABLE_DETAIL_BYTES));
  }

  static TableEntry readEntry(TableName table, ByteSource in) throws MalformedPacketException {
    return new TableEntry(
        table,
        in.text(Limits.TABLE_KEY_BYTES),
        in.textOrNull(Limits.TABLE_ENTRY_BYTES),
        in.varint(Limits.MAX_STAMP),
        in.text(NodeId.MAX_BYTES),
        readReplaced(in),
        MessageReader.signature(in));
  }

  static List<TableEntry.Write> readReplaced(ByteSource in) throws MalformedPacketException {
    int count = in.count(Limits.REPLACED_WRITES, LEAST_WRITE);
    List<TableEntry.Write> writes = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      writes.add(new TableEntry.Write(in.varint(MAX_CHECKSUM), in.varint(Limits.MAX_STAMP)));
    }
    return List.copyOf(writes);
  }

  static @Nullable String violation(TableEntry entry) {
    if (entry.key().isEmpty() || !NodeId.isValid(entry.writer())) {
      return "an empty key or an invalid writer";
    }
    if ((entry.value() != null && Utf8.length(entry.value()) < 0)
        || entry.size() > Limits.TABLE_ENTRY_BYTES) {
      return "a value that is no text or too long";
    }
    if (entry.stamp() < 0
        || entry.stamp() > Limits.MAX_STAMP
        || entry.replaced().size() > Limits.REPLACED_WRITES) {
      return "a stamp or a count out of range";
    }
    for (TableEntry.Write write : entry.replaced()) {
      if (write.stamp() < 0
          || write.stamp() >= entry.stamp()
          || write.writer() < 0
          || write.writer() > MAX_CHECKSUM) {
        return "a replaced write out of range";
      }
    }
    return MessageRules.text(entry.key(), Limits.TABLE_KEY_BYTES);
  }

  static @Nullable String violation(Message.TableRequest request) {
    if (Long.compareUnsigned(request.from(), request.to()) > 0) {
      return "a range that ends before it begins";
    }
    return request.held().size() > Limits.TABLE_HASHES ? "too many hashes" : null;
  }
}
