package io.gossip.internal.io;

import io.gossip.netty.ShellStats;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One of the {@link BulkStreams}. It packs frames of any size into pieces, which are encrypted and
 * sent like the frames of other streams.
 */
final class BulkStream extends SimpleChannelInboundHandler<ByteBuf> {

  /** Small pieces keep the buffers of the ciphers small. */
  private static final int PIECE_BYTES = 16 * 1024;

  private static final int BUFFER_BYTES = 64 * 1024;

  /** An end that leaves so much unread only asks and does not listen. */
  private static final int MOST_UNREAD_BYTES = 1 << 20;

  final long id;
  final InetAddress other;

  private final BulkStreams streams;
  private final Channel channel;
  private final @Nullable ByteBuffer greeting;
  private @Nullable ByteBuf piece;
  private boolean hasReadFrame;

  /** Adds itself to the channel. The greeting is {@code null} if the other end has opened it. */
  BulkStream(
      BulkStreams streams,
      long id,
      Channel channel,
      InetAddress other,
      @Nullable ByteBuffer greeting,
      int mostFrameBytes) {
    this.streams = streams;
    this.id = id;
    this.channel = channel;
    this.other = other;
    this.greeting = greeting;
    channel
        .config()
        .setWriteBufferWaterMark(new WriteBufferWaterMark(BUFFER_BYTES / 2, BUFFER_BYTES));
    if (greeting == null) {
      channel.config().setAllocator(ByteBufAllocator.DEFAULT);
      channel.config().<ReadSize>getRecvByteBufAllocator().set(BUFFER_BYTES);
    }
    (greeting == null ? Keepalive.ACCEPTOR : Keepalive.OPENER).applyTo(channel);
    channel
        .pipeline()
        .addLast(
            new LengthFieldBasedFrameDecoder(
                Integer.BYTES + mostFrameBytes, 0, Integer.BYTES, 0, Integer.BYTES),
            this);
  }

  boolean isWritable() {
    return channel.isWritable();
  }

  void write(List<ByteBuffer> frame) {
    int length = 0;
    for (ByteBuffer part : frame) {
      length += part.remaining();
    }
    int rest = Integer.BYTES + length;
    rest -= append(ByteBuffer.allocate(Integer.BYTES).putInt(0, length), rest);
    for (ByteBuffer part : frame) {
      rest -= append(part, rest);
    }
  }

  private int append(ByteBuffer part, int expectedBytes) {
    int size = part.remaining();
    for (int done = 0; done < size; ) {
      if (piece == null) {
        piece = channel.alloc().ioBuffer(Math.min(expectedBytes - done, PIECE_BYTES), PIECE_BYTES);
      }
      int count = Math.min(size - done, piece.maxWritableBytes());
      piece.writeBytes(part.slice(part.position() + done, count));
      done += count;
      if (piece.maxWritableBytes() == 0) {
        endPiece();
      }
    }
    return size;
  }

  private void endPiece() {
    ByteBuf full = piece;
    piece = null;
    if (full != null) {
      channel.write(full).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
    }
  }

  void flush() {
    endPiece();
    channel.flush();
    if (channel.isActive() && channel.bytesBeforeWritable() > MOST_UNREAD_BYTES) {
      streams.count(ShellStats.Counter.STREAMS_SLOW);
      close();
    }
  }

  void close() {
    endPiece();
    channel.close();
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    if (greeting != null) {
      ctx.writeAndFlush(Unpooled.wrappedBuffer(greeting));
    }
  }

  @Override
  protected void channelRead0(ChannelHandlerContext ctx, ByteBuf frame) {
    hasReadFrame = true;
    if (channel.isOpen()) {
      streams.received(id, frame.nioBuffer());
    }
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {
    if (hasReadFrame) {
      hasReadFrame = false;
      streams.proceedSoon();
    } else {
      streams.receiving(id);
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext ctx) {
    if (isWritable()) {
      streams.proceedSoon();
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    streams.failed(id, cause);
    close();
  }
}
