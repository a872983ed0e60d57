package io.gossip.spring.dns;

import io.gossip.spring.service.PauseWatch;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.LengthFieldPrepender;
import io.netty.handler.codec.dns.DatagramDnsQueryDecoder;
import io.netty.handler.codec.dns.TcpDnsQueryDecoder;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The UDP socket, the TCP socket and the thread of a running DNS server. */
final class DnsSockets implements AutoCloseable {

  static final int MAX_CONNECTIONS = 256;

  private static final int MAX_QUERY_SIZE = 2048;
  private static final int IDLE_SECONDS = 30;
  private static final int FREE_PORT_ATTEMPTS = 20;

  /** nginx asks for the addresses of all instances at once. */
  private static final int RECEIVE_BUFFER_SIZE = 4 << 20;

  private static final WriteBufferWaterMark UNSENT = new WriteBufferWaterMark(128 << 10, 256 << 10);

  private final EventLoopGroup loop =
      new MultiThreadIoEventLoopGroup(
          1, new DefaultThreadFactory("gossip-dns", /* daemon= */ true), NioIoHandler.newFactory());
  private final QueryHandler handler;

  /** The oldest first. Only the loop uses them. */
  private final Set<Channel> connections = new LinkedHashSet<>();

  DnsSockets(QueryHandler handler, PauseWatch pauses) {
    this.handler = handler;
    pauses.runOn(loop);
  }

  /**
   * Listens at an address, and returns it. Port 0 stands for one that is free for both protocols.
   */
  InetSocketAddress bind(InetSocketAddress address) throws IOException {
    for (int attempt = 1; ; attempt++) {
      Channel streams = bound(streams().bind(address));
      try {
        bound(datagrams().bind(streams.localAddress()));
        return (InetSocketAddress) streams.localAddress();
      } catch (IOException e) {
        streams.close().awaitUninterruptibly();
        if (address.getPort() != 0 || attempt == FREE_PORT_ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  private static Channel bound(ChannelFuture bind) throws IOException {
    if (!bind.awaitUninterruptibly().isSuccess()) {
      throw new IOException(bind.cause().getMessage(), bind.cause());
    }
    return bind.channel();
  }

  private Bootstrap datagrams() {
    return new Bootstrap()
        .group(loop)
        .channelFactory((ChannelFactory<Channel>) NioDatagramChannel::new)
        .option(ChannelOption.SO_RCVBUF, RECEIVE_BUFFER_SIZE)
        .handler(
            new ChannelInitializer<>() {
              @Override
              protected void initChannel(Channel channel) {
                channel
                    .pipeline()
                    .addLast(new DatagramDnsQueryDecoder(new WholeRecordDecoder()), handler);
              }
            });
  }

  private ServerBootstrap streams() {
    return new ServerBootstrap()
        .group(loop)
        .channelFactory((ChannelFactory<ServerChannel>) NioServerSocketChannel::new)
        .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, UNSENT)
        .childHandler(
            new ChannelInitializer<>() {
              @Override
              protected void initChannel(Channel channel) {
                accept(channel);
              }
            });
  }

  /** The oldest connection makes room, so that forgotten ones keep no client out. */
  @SuppressWarnings("FutureReturnValueIgnored") // nothing follows the close
  private void accept(Channel channel) {
    if (connections.size() >= MAX_CONNECTIONS) {
      connections.iterator().next().close();
    }
    connections.add(channel);
    channel.closeFuture().addListener(closed -> connections.remove(channel));
    channel
        .pipeline()
        .addLast(
            new IdleStateHandler(0, IDLE_SECONDS, 0),
            new LengthFieldPrepender(2),
            new TcpDnsQueryDecoder(new WholeRecordDecoder(), MAX_QUERY_SIZE),
            handler);
  }

  @Override
  public void close() {
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
  }
}
