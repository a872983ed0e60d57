package io.gossip.internal.io;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;
import org.jspecify.annotations.Nullable;

/**
 * Reads all datagrams of a channel into one buffer, which is free again before the next read. In a
 * flood, a new buffer of this size for each read would be a tenth of the work. For one channel, and
 * its event loop only.
 */
final class ReceiveBuffer extends DefaultMaxMessagesRecvByteBufAllocator {

  private final int bytes;
  private @Nullable ByteBuf buffer;
  private boolean closed;

  ReceiveBuffer(int bytes, int maxMessagesPerRead) {
    super(maxMessagesPerRead);
    this.bytes = bytes;
  }

  @Override
  @SuppressWarnings("deprecation") // as in Netty's own allocators
  public Handle newHandle() {
    return new MaxMessageHandle() {
      @Override
      public ByteBuf allocate(ByteBufAllocator allocator) {
        return next(allocator);
      }

      @Override
      public int guess() {
        return bytes;
      }
    };
  }

  private ByteBuf next(ByteBufAllocator allocator) {
    if (closed) {
      return allocator.ioBuffer(bytes);
    }
    if (buffer == null) {
      buffer = allocator.directBuffer(bytes);
    }
    // A handler may have kept a datagram after all.
    return buffer.refCnt() == 1 ? buffer.clear().retain() : allocator.ioBuffer(bytes);
  }

  /** Releases the buffer, once the channel reads no more. */
  void close() {
    closed = true;
    if (buffer != null) {
      buffer.release();
      buffer = null;
    }
  }
}
