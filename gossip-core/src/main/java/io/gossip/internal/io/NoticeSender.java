package io.gossip.internal.io;

import io.gossip.crypto.FrameCipher;
import io.gossip.netty.Protection;
import io.gossip.netty.Refusals;
import io.gossip.swim.SwimStats;
import io.gossip.wire.Header;
import io.gossip.wire.Notice;
import io.gossip.wire.PacketReader;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Tells the node that opened a stream why it is refused. Only for nodes that accept streams without
 * encryption: the others answer no stranger. The name of the own cluster is never told, because it
 * is all that a stranger needs to join such a node.
 */
final class NoticeSender extends ChannelInboundHandlerAdapter {
  private final Protection protection;
  private final String cluster;
  private final InetAddress from;
  private final SwimStats stats;
  private boolean isRefused;

  /** What is known of the cluster of the other end; {@code null} unless it is another one. */
  private @Nullable String otherCluster;

  NoticeSender(Protection protection, String cluster, InetAddress from, SwimStats stats) {
    this.protection = protection;
    this.cluster = cluster;
    this.from = from;
    this.stats = stats;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object frame) {
    ByteBuffer bytes = ((ByteBuf) frame).nioBuffer();
    if (isRefused) {
      Notice answer = Notice.read(bytes);
      if (otherCluster != null && answer != null && answer.kind() == Notice.Kind.CLUSTER_NAME) {
        otherCluster = "it is of cluster '" + answer.cluster() + "', ";
      }
      ctx.close();
    } else if (protection.keyring() == null && FrameCipher.isHandshake(bytes)) {
      protection.refusals().add(from, Refusals.Reason.NO_KEYS, "");
      refuse(ctx, Notice.Kind.NO_KEYS).addListener(ChannelFutureListener.CLOSE);
    } else if (PacketReader.isOfOtherCluster(bytes, Header.clusterHash(cluster))) {
      stats.drop(SwimStats.Drop.CLUSTER);
      otherCluster = "";
      refuse(ctx, Notice.Kind.OTHER_CLUSTER); // without an answer, it ends as a silent stream does
    } else {
      ctx.pipeline().remove(this);
      ctx.fireChannelRead(frame);
      return;
    }
    ReferenceCountUtil.release(frame);
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    if (otherCluster != null) {
      protection
          .refusals()
          .add(from, Refusals.Reason.CLUSTER, otherCluster + "this is '" + cluster + "'");
    }
    ctx.fireChannelInactive();
  }

  private ChannelFuture refuse(ChannelHandlerContext ctx, Notice.Kind kind) {
    isRefused = true;
    return ctx.writeAndFlush(Unpooled.wrappedBuffer(new Notice(kind, "").frame()));
  }
}
