package io.gossip.internal.io;

import io.gossip.membership.NodeId;
import io.gossip.netty.IpAddresses;
import io.gossip.netty.ShellStats;
import io.gossip.netty.StreamTls;
import io.gossip.swim.StreamEnd;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.util.concurrent.ScheduledFuture;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends and receives the frames of one stream, and closes it when none have come for too long. */
final class StreamHandler extends SimpleChannelInboundHandler<ByteBuf> {

  private static final Logger log = LoggerFactory.getLogger(StreamHandler.class);

  private final Streams streams;
  private final long id;
  private final @Nullable InetSocketAddress from; // null if this node opened it
  private final StreamLimits limits;

  private @Nullable ChannelHandlerContext context;
  private @Nullable ScheduledFuture<?> timeout;
  private @Nullable ChannelFuture lastWrite;
  private StreamEnd end = StreamEnd.CLOSED;
  private long lastFrame;
  private long secondBegan;
  private int framesInSecond;
  private boolean heard;
  private boolean blocked;
  private long blockedSince;
  private boolean kept;
  private boolean closing;

  StreamHandler(Streams streams, long id, @Nullable InetSocketAddress from, StreamLimits limits) {
    this.streams = streams;
    this.id = id;
    this.from = from;
    this.limits = limits;
  }

  long id() {
    return id;
  }

  /** Returns the address that opened the stream; {@code null} if this node opened it. */
  @Nullable InetSocketAddress from() {
    return from;
  }

  /** Returns the address at the other end; {@code null} if the stream is not connected. */
  @Nullable InetSocketAddress otherEnd() {
    ChannelHandlerContext ctx = context;
    return ctx != null && ctx.channel().remoteAddress() instanceof InetSocketAddress remote
        ? IpAddresses.plain(remote)
        : null;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    context = ctx;
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    lastFrame = System.nanoTime();
    secondBegan = lastFrame;
    setTimeout(ctx);
    if (from == null && ctx.channel().localAddress().equals(ctx.channel().remoteAddress())) {
      // If no process listens on the port, the kernel may choose that same port for this end. TCP
      // then connects the socket to itself.
      streams.ended(this, StreamEnd.REFUSED);
      ctx.close();
      return;
    }
    streams.opened(this);
  }

  @Override
  protected void channelRead0(ChannelHandlerContext ctx, ByteBuf frame) {
    if (closing || !ctx.channel().isOpen()) {
      return;
    }
    if (!heard
        && from != null
        && frame.readableBytes() >= Short.BYTES
        && frame.getShort(frame.readerIndex()) == BulkStreams.MAGIC) {
      closing = true;
      if (timeout != null) {
        timeout.cancel(false);
      }
      streams.handOver(
          this,
          ctx.channel(),
          from,
          ByteBuffer.wrap(ByteBufUtil.getBytes(frame.skipBytes(Short.BYTES))));
      return;
    }
    lastFrame = System.nanoTime();
    heard = true;
    if (isTooFast(lastFrame)) {
      streams.tooFast(ctx.channel().remoteAddress());
      ctx.close();
      return;
    }
    streams.received(this, frame.nioBuffer());
  }

  /**
   * Returns whether the stream brings too many frames. All streams share one event loop, and each
   * frame takes some of its time.
   */
  private boolean isTooFast(long now) {
    if (now - secondBegan > TimeUnit.SECONDS.toNanos(1)) {
      secondBegan = now;
      framesInSecond = 0;
    }
    return ++framesInSecond > StreamLimits.FRAMES_PER_SECOND;
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext ctx) {
    if (!ctx.channel().isWritable()) {
      // Nothing more is read from an end that does not read the answers.
      blocked = true;
      blockedSince = System.nanoTime();
      ctx.channel().config().setAutoRead(false);
      setTimeout(ctx);
    } else {
      blocked = closing;
      // Not at once: this may happen during a write of the state machine, which must not be called
      // back.
      ctx.executor().execute(() -> ctx.channel().config().setAutoRead(ctx.channel().isWritable()));
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    if (streams.endsRun(cause)) {
      return;
    }
    end = StreamEnd.FAILED;
    if (cause instanceof TooLongFrameException) {
      streams.count(ShellStats.Counter.FRAMES_TOO_LONG);
    }
    log.debug("Gossip stream {} failed: {}", id, cause.toString());
    ctx.close();
  }

  boolean isPermitted(StreamTls tls, NodeId name) {
    ChannelHandlerContext ctx = context;
    return ctx != null && tls.permits(ctx.channel(), name);
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    if (timeout != null) {
      timeout.cancel(false);
    }
    streams.ended(this, end);
  }

  void write(ByteBuffer frame) {
    ChannelHandlerContext ctx = context;
    if (ctx == null || closing) {
      return;
    }
    lastFrame = System.nanoTime();
    ByteBuf out = ctx.alloc().ioBuffer(frame.remaining()).writeBytes(frame.duplicate());
    lastWrite = ctx.writeAndFlush(out);
  }

  /**
   * Allows silence from now on. Only the keepalive of the kernel still ends a stream without
   * frames.
   */
  void keep() {
    ChannelHandlerContext ctx = context;
    if (!kept && ctx != null) {
      (from == null ? Keepalive.OPENER : Keepalive.ACCEPTOR).applyTo(ctx.channel());
    }
    kept = true;
  }

  /** Closes the stream once everything that was written has been sent. */
  void finish() {
    ChannelHandlerContext ctx = context;
    if (ctx == null || closing) {
      return;
    }
    if (!ctx.channel().isActive()) {
      ctx.close();
      return;
    }
    closing = true;
    blocked = true; // the other end now has limited time to read the rest
    blockedSince = System.nanoTime();
    setTimeout(ctx);
    if (lastWrite == null) {
      ctx.close();
    } else {
      lastWrite.addListener(ChannelFutureListener.CLOSE);
    }
  }

  /** Closes the stream now. */
  void abort() {
    if (context != null) {
      context.close();
    }
  }

  /** Returns the time at which the stream has been silent or blocked for too long. */
  private long deadline() {
    long slow = blockedSince + limits.slow().toNanos();
    if (kept) {
      return slow;
    }
    long silence = from != null && !heard ? limits.firstFrame().toNanos() : limits.idle().toNanos();
    long silent = lastFrame + silence;
    return blocked && slow - silent < 0 ? slow : silent;
  }

  private void setTimeout(ChannelHandlerContext ctx) {
    if (timeout != null) {
      timeout.cancel(false);
    }
    long delay = Math.max(0, deadline() - System.nanoTime());
    timeout = ctx.executor().schedule(() -> checkTimeout(ctx), delay, TimeUnit.NANOSECONDS);
  }

  private void checkTimeout(ChannelHandlerContext ctx) {
    if (kept && !blocked) {
      return; // set again when the stream is blocked
    }
    if (deadline() - System.nanoTime() > 0) {
      setTimeout(ctx);
      return;
    }
    end = StreamEnd.FAILED;
    streams.count(blocked ? ShellStats.Counter.STREAMS_SLOW : ShellStats.Counter.STREAMS_SILENT);
    ctx.close();
  }
}
