package io.gossip.internal.io;

import io.gossip.membership.AddressText;
import io.gossip.netty.ShellStartException;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * The two sockets that a node listens on: TCP and UDP on one port. They are bound, but read nothing
 * until their handlers are in place and reading is switched on.
 */
public record Sockets(Channel streams, Channel datagrams) {

  /** Ports that the kernel is asked for until one is free for both TCP and UDP. */
  private static final int ANY_PORT_ATTEMPTS = 16;

  /**
   * Datagrams of this size are always received, even if the node itself sends only smaller ones. So
   * the size can be raised in a running cluster.
   */
  static final int MIN_DATAGRAM_ROOM = 8 * 1024;

  /** Room for all datagrams that are read in one call, where the kernel can read several. */
  private static final int ROOM = 64 * 1024;

  private static final int RECEIVE_BUFFER = 4 << 20;
  private static final int SEND_QUEUE = 1 << 20;

  /**
   * Opens both sockets.
   *
   * @param host the address to listen on; {@code null} for all addresses
   * @param port the first port to try; 0 for any free port
   * @param attempts how many ports to try from there
   * @param budget size in bytes of the largest datagram that the node itself sends
   */
  public static Sockets bind(
      Transport transport,
      EventLoop loop,
      @Nullable InetAddress host,
      int port,
      int attempts,
      int budget)
      throws ShellStartException {
    Throwable inUse = null;
    int tries = port == 0 ? ANY_PORT_ATTEMPTS : Math.min(attempts, 0x10000 - port);
    for (int i = 0; i < tries; i++) {
      int wanted = port == 0 ? 0 : port + i;
      ChannelFuture server =
          NodeLoop.await(loop, bindStreams(transport, loop, address(host, wanted)));
      if (!server.isSuccess()) {
        inUse = causeIfInUse(transport, server.cause(), "TCP", host, wanted);
        continue;
      }
      int bound = ((InetSocketAddress) server.channel().localAddress()).getPort();
      ChannelFuture datagrams =
          NodeLoop.await(loop, bindDatagrams(transport, loop, address(host, bound), budget, false));
      if (datagrams.isSuccess()) {
        return new Sockets(server.channel(), datagrams.channel());
      }
      NodeLoop.await(loop, server.channel().close());
      inUse = causeIfInUse(transport, datagrams.cause(), "UDP", host, bound);
    }
    if (inUse == null) {
      throw new IllegalStateException("no port was tried, of " + tries);
    }
    throw ShellStartException.portInUse("every port tried is in use", inUse);
  }

  public InetSocketAddress bound() {
    return (InetSocketAddress) datagrams.localAddress();
  }

  private static ChannelFuture bindStreams(
      Transport transport, EventLoop loop, InetSocketAddress address) {
    return new Bootstrap()
        .group(loop)
        .channelFactory(transport.servers())
        .option(ChannelOption.SO_REUSEADDR, true) // old streams may still be in TIME_WAIT
        .option(ChannelOption.AUTO_READ, false)
        .handler(new ChannelInboundHandlerAdapter())
        .bind(address);
  }

  /**
   * Opens a UDP socket, which reads nothing until reading is switched on. Does not wait.
   *
   * @param shared whether the port may be in use by another socket that allows this
   */
  public static ChannelFuture bindDatagrams(
      Transport transport, EventLoop loop, InetSocketAddress address, int budget, boolean shared) {
    ReceiveBuffer buffer = new ReceiveBuffer(ROOM, DatagramHandler.MAX_PER_READ);
    ChannelFuture binding =
        transport
            .withBatchedReads(new Bootstrap(), Math.max(MIN_DATAGRAM_ROOM, budget))
            .group(loop)
            .channelFactory(transport.datagrams())
            .option(ChannelOption.SO_RCVBUF, RECEIVE_BUFFER) // the kernel may give less
            .option(ChannelOption.ALLOCATOR, Buffers.SMALL_POOL)
            .option(ChannelOption.RECVBUF_ALLOCATOR, buffer)
            .option(
                ChannelOption.WRITE_BUFFER_WATER_MARK,
                new WriteBufferWaterMark(SEND_QUEUE / 2, SEND_QUEUE))
            .option(ChannelOption.SO_REUSEADDR, shared)
            .option(ChannelOption.AUTO_READ, false)
            .handler(new ChannelInboundHandlerAdapter())
            .bind(address);
    binding.channel().closeFuture().addListener(closed -> buffer.close());
    return binding;
  }

  private static InetSocketAddress address(@Nullable InetAddress host, int port) {
    return host == null ? new InetSocketAddress(port) : new InetSocketAddress(host, port);
  }

  private static Throwable causeIfInUse(
      Transport transport, Throwable cause, String kind, @Nullable InetAddress host, int port)
      throws ShellStartException {
    if (transport.errors().isInUse(cause, host)) {
      return cause;
    }
    throw ShellStartException.because(
        "cannot listen on "
            + kind
            + " "
            + AddressText.of(host == null ? "*" : host.getHostAddress(), port)
            + ": "
            + cause.getMessage(),
        cause);
  }
}
