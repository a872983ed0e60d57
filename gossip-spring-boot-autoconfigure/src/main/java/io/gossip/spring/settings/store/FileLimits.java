package io.gossip.spring.settings.store;

import io.gossip.addon.table.protocol.Table;
import io.gossip.spring.support.file.SharedFile;
import io.gossip.wire.TableEntry;
import io.gossip.wire.Utf8;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonToken;

/**
 * The limits of one settings file. They leave room for what members write: a table as large as
 * partitions can make it, the writes that a former authority has signed, and refused lines.
 */
final class FileLimits {

  /** Earlier versions read no more than this. */
  static final int MAX_BYTES = 8 << 20;

  /** The fields of one object. This bounds the memory before any field is understood. */
  static final int MAX_FIELDS = 3 * (Table.MOST_VALUES + Table.MOST_DELETIONS);

  private static final int CLUSTER_KEYS = 1_000;
  private static final int CLUSTER_BYTES = 256 * 1024;

  private int unsignedValues;
  private int unsignedDeletions;

  /** Returns the content; {@code null} if there is no file. */
  static byte @Nullable [] read(SharedFile file) throws IOException {
    check(file.path().toFile().length(), MAX_BYTES, "bytes", 1);
    return file.read();
  }

  /** Checks the lines without a write. If no member has written the file, all of them must fit. */
  static void checkNewLines(JsonText settings, JsonText writes) throws DamagedFileException {
    int count = 0;
    long bytes = 0;
    for (Map.Entry<String, JsonText.Field> each : settings.fields().entrySet()) {
      JsonText.Field field = each.getValue();
      if (field.type() == JsonToken.VALUE_NULL || writes.fields().containsKey(each.getKey())) {
        continue;
      }
      count++;
      bytes += Utf8.length(each.getKey()) + Utf8.length(field.text());
      if (writes.fields().isEmpty()) {
        check(count, CLUSTER_KEYS, "settings", field.line());
        check(bytes, CLUSTER_BYTES, "bytes of keys and values", field.line());
      } else {
        check(count, Table.MOST_VALUES, "new settings", field.line());
      }
    }
  }

  /** Counts a write. Those without a signature all come from one table, and must fit into one. */
  void count(TableEntry write, int line) throws DamagedFileException {
    if (write.signature() != null) {
      return;
    }
    if (write.value() == null) {
      check(++unsignedDeletions, Table.MOST_DELETIONS, "deletions", line);
    } else {
      check(++unsignedValues, Table.MOST_VALUES, "written values", line);
    }
  }

  static void check(long count, int limit, String what, int line) throws DamagedFileException {
    if (count > limit) {
      throw new DamagedFileException(
          line,
          String.format(Locale.ROOT, "the file has more than %,d %s: remove some", limit, what));
    }
  }
}
