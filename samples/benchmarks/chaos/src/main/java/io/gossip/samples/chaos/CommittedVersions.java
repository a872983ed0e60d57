package io.gossip.samples.chaos;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The newest committed version of each row, in memory that all processes share. With it, a reader
 * can tell a stale value without a query.
 */
final class CommittedVersions {

  private static final VarHandle LONGS =
      MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder());

  private final ByteBuffer memory;

  CommittedVersions(Path file) throws IOException {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      memory = channel.map(FileChannel.MapMode.READ_WRITE, 0, (long) ItemTable.ROWS * Long.BYTES);
    }
  }

  long of(int row) {
    return (long) LONGS.getVolatile(memory, row * Long.BYTES);
  }

  void raise(int row, long version) {
    long known = of(row);
    while (known < version && !LONGS.compareAndSet(memory, row * Long.BYTES, known, version)) {
      known = of(row);
    }
  }
}
