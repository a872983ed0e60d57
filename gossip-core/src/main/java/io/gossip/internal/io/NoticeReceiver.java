package io.gossip.internal.io;

import io.gossip.crypto.Keyring;
import io.gossip.netty.Protection;
import io.gossip.netty.TlsVerifier;
import io.gossip.swim.Phrases;
import io.gossip.wire.Notice;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.util.ReferenceCountUtil;
import java.net.InetAddress;
import java.util.function.Consumer;

/** Finds out why the other end refuses a stream that this node has opened. */
final class NoticeReceiver extends ChannelDuplexHandler {
  private final Protection protection;
  private final String cluster;
  private final Consumer<String> declined;
  private boolean isOver;
  private boolean isBroken;

  /**
   * Creates the handler of one stream.
   *
   * @param declined receives the reason, at most once and before the stream ends
   */
  NoticeReceiver(Protection protection, String cluster, Consumer<String> declined) {
    this.protection = protection;
    this.cluster = cluster;
    this.declined = declined;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object frame) {
    Notice notice = Notice.read(((ByteBuf) frame).nioBuffer());
    if (notice == null && !isOver) {
      ctx.pipeline().remove(this);
      ctx.fireChannelRead(frame);
      return;
    }
    ReferenceCountUtil.release(frame);
    if (isOver || notice == null) {
      return;
    }
    if (notice.kind() == Notice.Kind.NO_KEYS) {
      decline(
          Phrases.REFUSED
              + "it has no keys, and this node has: set the same gossip.encryption.keys at both");
    } else if (notice.kind() == Notice.Kind.OTHER_CLUSTER && !protection.seals()) {
      ctx.writeAndFlush(
          Unpooled.wrappedBuffer(new Notice(Notice.Kind.CLUSTER_NAME, cluster).frame()));
      decline(
          Phrases.REFUSED
              + "the seed is of another cluster than '"
              + cluster
              + "', and logs both names: set the same gossip.cluster-name at both");
    }
    ctx.close();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    isBroken = true;
    ctx.fireExceptionCaught(cause);
  }

  /** A stream that this node gives up, after a timeout, was not refused. */
  @Override
  public void close(ChannelHandlerContext ctx, ChannelPromise promise) {
    isOver |= !isBroken;
    ctx.close(promise);
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    if (!isOver) {
      TlsVerifier tls = ctx.pipeline().get(TlsVerifier.class);
      String problem = tls == null ? null : tls.refusal();
      decline(
          problem == null
              ? withoutReason()
              : Phrases.REFUSED + "TLS failed: " + problem + " (gossip.ssl.bundle)");
    }
    ctx.fireChannelInactive();
  }

  private String withoutReason() {
    Keyring ring = protection.keyring();
    String key = ring == null || !protection.seals() ? "no key" : "key " + ring.primary().idText();
    return Phrases.CLOSED
        + "; if it refuses this node, it says why only in its own log and health. A web port in place of the gossip port looks the same. This node has "
        + key
        + " and the cluster name '"
        + cluster
        + "'"
        + (protection.allows(InetAddress.getLoopbackAddress())
            ? ""
            : "; if a service mesh is in between, its connections come from 127.0.0.6");
  }

  private void decline(String reason) {
    isOver = true;
    declined.accept(reason);
  }
}
