package io.gossip.internal.io;

import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;

/** The memory for the packets of membership. */
final class Buffers {

  private static final int PAGE_BYTES = 8 * 1024;

  /** Chunks of 64 pages. Larger buffers are not pooled, and membership has none. */
  private static final int MAX_ORDER = 6;

  /**
   * One small pool without caches. Netty's default keeps a chunk for each size and thread, over a
   * megabyte for a loop that sends two packets a second.
   */
  static final ByteBufAllocator SMALL_POOL =
      new PooledByteBufAllocator(true, 0, 1, PAGE_BYTES, MAX_ORDER, 0, 0, false);

  private Buffers() {}
}
