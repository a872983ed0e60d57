package io.gossip.internal.io;

import io.gossip.netty.ShellStats;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes new TCP connections from the listening socket to {@link Streams}. */
public final class Acceptor extends ChannelInboundHandlerAdapter {

  private static final Logger log = LoggerFactory.getLogger(Acceptor.class);

  private final Streams streams;
  private final ShellStats stats;
  private final Breakdown breakdown;
  private final SocketShortage shortage;

  public Acceptor(Streams streams, ShellStats stats, Breakdown breakdown, SocketShortage shortage) {
    this.streams = streams;
    this.stats = stats;
    this.breakdown = breakdown;
    this.shortage = shortage;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object stream) {
    streams.accept((Channel) stream);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    if (breakdown.beginIfFatal(cause)) {
      return;
    }
    stats.add(ShellStats.Counter.ACCEPTS_FAILED);
    if (!shortage.isPresent()) { // which is listed as a problem
      log.warn(
          "Cannot accept a TCP connection on the gossip port; trying again in a second", cause);
    }
    // An attempt at once would fail again and again.
    ctx.channel().config().setAutoRead(false);
    ctx.executor().schedule(() -> ctx.channel().config().setAutoRead(true), 1, TimeUnit.SECONDS);
  }
}
