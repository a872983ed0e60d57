package io.gossip.internal.io;

import io.gossip.crypto.FrameCipher;
import io.gossip.crypto.Key;
import io.gossip.crypto.Keyring;
import io.gossip.crypto.StreamFailure;
import io.gossip.netty.Protection;
import io.gossip.netty.Refusals;
import io.gossip.netty.TlsVerifier;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.ScheduledFuture;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts one stream: after a handshake, it decrypts the incoming frames and encrypts the outgoing
 * ones. For the handlers after it, the stream opens when the other end has shown that it holds a
 * key. A plain stream, where these are accepted, opens with its first frame.
 */
final class SealedStream extends ChannelDuplexHandler {

  private final Protection protection;
  private final boolean initiator;
  private final long handshakeNanos;
  private final FrameCipher cipher;
  private @Nullable ScheduledFuture<?> timeout;
  private @Nullable InetAddress other;
  private boolean begun;
  private boolean refused;
  private boolean givenUp;
  private boolean broken;

  /**
   * Creates the handler for one end of a new stream.
   *
   * @param handshakeNanos longest time until the other end must have shown a key
   */
  SealedStream(Protection protection, FrameCipher cipher, boolean initiator, long handshakeNanos) {
    this.protection = protection;
    this.cipher = cipher;
    this.initiator = initiator;
    this.handshakeNanos = handshakeNanos;
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    other = ((InetSocketAddress) ctx.channel().remoteAddress()).getAddress();
    if (ctx.channel().localAddress().equals(ctx.channel().remoteAddress())) {
      begin(ctx); // a stream of the node to itself, which is closed next
      return;
    }
    timeout = ctx.executor().schedule(() -> refuse(ctx), handshakeNanos, TimeUnit.NANOSECONDS);
    if (initiator) {
      ctx.writeAndFlush(Unpooled.wrappedBuffer(cipher.start()))
          .addListener(sent -> broken |= !sent.isSuccess()); // a reset also shows here
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object frame) {
    ByteBuf bytes = (ByteBuf) frame;
    if (refused || givenUp) { // came together with the frame that caused the close
      bytes.release();
    } else if (begun) {
      open(ctx, bytes);
    } else if (FrameCipher.isHandshake(bytes.nioBuffer())) {
      answerHandshake(ctx, bytes);
    } else {
      acceptPlain(ctx, bytes);
    }
  }

  private void answerHandshake(ChannelHandlerContext ctx, ByteBuf bytes) {
    ByteBuffer answer = cipher.handshake(bytes.nioBuffer());
    int keyId = bytes.readableBytes() >= 8 ? bytes.getInt(bytes.readerIndex() + 4) : 0;
    bytes.release();
    if (answer == null) {
      refuse(ctx, handshakeFailure(), "key " + Key.idText(keyId));
      return;
    }
    if (answer.hasRemaining()) {
      protection.noteUse(cipher.keyId());
      ctx.writeAndFlush(Unpooled.wrappedBuffer(answer));
    }
    begin(ctx);
  }

  private Refusals.Reason handshakeFailure() {
    StreamFailure failure = cipher.failure();
    if (failure == StreamFailure.KEY) {
      return Refusals.Reason.UNKNOWN_KEY;
    }
    return failure == StreamFailure.TAG ? Refusals.Reason.FORGED : Refusals.Reason.MALFORMED;
  }

  private void acceptPlain(ChannelHandlerContext ctx, ByteBuf bytes) {
    if (initiator || protection.refusesPlain()) {
      bytes.release();
      refuse(ctx, Refusals.Reason.PLAIN, "");
      return;
    }
    ctx.pipeline().remove(this); // first, so that the answer to the frame is plain as well
    begin(ctx);
    ctx.fireChannelRead(bytes);
  }

  private void begin(ChannelHandlerContext ctx) {
    begun = true;
    if (timeout != null) {
      timeout.cancel(false);
    }
    ctx.fireChannelActive();
  }

  private void open(ChannelHandlerContext ctx, ByteBuf bytes) {
    boolean retired = isRetired();
    ByteBuffer plain = retired ? null : cipher.open(bytes.nioBuffer());
    bytes.release();
    if (plain == null) {
      refuse(
          ctx,
          retired ? Refusals.Reason.UNKNOWN_KEY : Refusals.Reason.FORGED,
          "key " + Key.idText(cipher.keyId()));
      return;
    }
    // A copy, because a frame may have to wait until the one before it is answered.
    ctx.fireChannelRead(ctx.alloc().ioBuffer(plain.remaining()).writeBytes(plain));
  }

  @Override
  public void write(ChannelHandlerContext ctx, Object frame, ChannelPromise promise) {
    ByteBuf bytes = (ByteBuf) frame;
    ByteBuffer sealed = isRetired() ? null : cipher.seal(bytes.nioBuffer());
    ReferenceCountUtil.release(bytes);
    if (sealed == null) {
      promise.setFailure(
          new IOException(
              "the stream's key has encrypted as many frames as it may, or was removed"));
      ctx.close();
      return;
    }
    ctx.write(ctx.alloc().ioBuffer(sealed.remaining()).writeBytes(sealed), promise);
  }

  @Override
  public void close(ChannelHandlerContext ctx, ChannelPromise promise) {
    givenUp = true;
    ctx.close(promise);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    broken = true;
    ctx.fireExceptionCaught(cause);
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    if (timeout != null) {
      timeout.cancel(false);
    }
    if (isDeclined(ctx)) {
      addRefusal(Refusals.Reason.HANDSHAKE, "key " + Key.idText(cipher.keyId()));
    }
    cipher.close();
    ctx.fireChannelInactive();
  }

  /**
   * Returns whether the other end closed the stream because it does not hold the key. It then
   * closes in good order, and after the TLS handshake, if there is TLS. A node that has no room,
   * breaks down, or is too busy for TLS ends a stream in another way.
   */
  private boolean isDeclined(ChannelHandlerContext ctx) {
    if (!initiator || begun || givenUp || refused || broken) {
      return false;
    }
    TlsVerifier tls = ctx.pipeline().get(TlsVerifier.class);
    return tls == null || tls.isSecured();
  }

  /**
   * Returns whether the stream's key has been removed. Such a key encrypts and decrypts nothing.
   */
  private boolean isRetired() {
    Keyring ring = protection.keyring();
    return ring == null || ring.find(cipher.keyId()) == null;
  }

  /** Ends the stream because the handshake took too long. */
  private void refuse(ChannelHandlerContext ctx) {
    if (initiator) {
      givenUp = true;
      ctx.close();
    } else {
      refuse(ctx, Refusals.Reason.MALFORMED, "no handshake");
    }
  }

  private void refuse(ChannelHandlerContext ctx, Refusals.Reason reason, String detail) {
    refused = true;
    addRefusal(reason, detail);
    ctx.close();
  }

  private void addRefusal(Refusals.Reason reason, String detail) {
    if (other != null) {
      protection.refusals().add(other, reason, detail);
    }
  }
}
