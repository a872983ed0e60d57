package io.gossip.internal.io;

import io.gossip.netty.IpAddresses;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes datagrams from the socket to {@link Datagrams}, and tells the receiver when a read is
 * complete.
 */
public final class DatagramHandler extends SimpleChannelInboundHandler<DatagramPacket> {

  /** Datagrams that are read in one go, before the event loop does other work. */
  public static final int MAX_PER_READ = 64;

  private static final Logger log = LoggerFactory.getLogger(DatagramHandler.class);

  private final NetworkInput receiver;
  private final Datagrams datagrams;
  private int read;

  public DatagramHandler(NetworkInput receiver, Datagrams datagrams) {
    this.receiver = receiver;
    this.datagrams = datagrams;
  }

  @Override
  public void channelRead0(ChannelHandlerContext ctx, DatagramPacket packet) {
    read++;
    datagrams.receive(IpAddresses.plain(packet.sender()), packet.content().nioBuffer());
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {
    boolean more = read >= MAX_PER_READ;
    read = 0;
    receiver.readComplete(more);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    if (!receiver.faults().breakdown.beginIfFatal(cause)) {
      log.debug("Cannot read a datagram; the gossip node reads the next one", cause);
    }
  }
}
