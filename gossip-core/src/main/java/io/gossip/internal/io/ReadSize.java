package io.gossip.internal.io;

import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;

/**
 * How much is read from a stream in one turn. Netty lets a stream keep its first allocator, so this
 * one can be changed.
 */
final class ReadSize extends DefaultMaxMessagesRecvByteBufAllocator {

  private volatile int bytes = StreamLimits.BYTES_PER_TURN;

  void set(int newBytes) {
    bytes = newBytes;
  }

  @Override
  public ExtendedHandle newHandle() {
    return new MaxMessageHandle() {
      @Override
      public int guess() {
        return bytes;
      }
    };
  }
}
