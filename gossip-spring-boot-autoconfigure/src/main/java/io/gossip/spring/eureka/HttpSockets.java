package io.gossip.spring.eureka;

import io.gossip.spring.service.PauseWatch;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The listening socket, the connections and the thread of a running server. */
final class HttpSockets implements AutoCloseable {

  static final int MAX_CONNECTIONS = 1024;
  private static final int MAX_SECONDS = 30;

  private static final WriteBufferWaterMark UNSENT = new WriteBufferWaterMark(8 << 10, 16 << 10);

  private final EventLoopGroup loop =
      new MultiThreadIoEventLoopGroup(
          1,
          new DefaultThreadFactory("gossip-eureka", /* daemon= */ true),
          NioIoHandler.newFactory());
  private final Consumer<ChannelPipeline> handlers;

  /** The oldest first. Only the loop uses them. */
  private final Set<Channel> connections = new LinkedHashSet<>();

  HttpSockets(Consumer<ChannelPipeline> handlers, PauseWatch pauses) {
    this.handlers = handlers;
    pauses.runOn(loop);
  }

  /** Listens at an address, and returns the port. */
  int bind(InetSocketAddress address) throws IOException {
    ChannelFuture bind =
        new ServerBootstrap()
            .group(loop)
            .channelFactory((ChannelFactory<ServerChannel>) NioServerSocketChannel::new)
            .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, UNSENT)
            .childHandler(
                new ChannelInitializer<>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    accept(channel);
                  }
                })
            .bind(address);
    if (!bind.awaitUninterruptibly().isSuccess()) {
      throw new IOException(bind.cause().getMessage(), bind.cause());
    }
    return ((InetSocketAddress) bind.channel().localAddress()).getPort();
  }

  /** The oldest connection makes room, so that silent ones keep no client out. */
  private void accept(Channel channel) {
    if (connections.size() >= MAX_CONNECTIONS) {
      drop(connections.iterator().next());
    }
    connections.add(channel);
    Future<?> deadline = loop.schedule(() -> drop(channel), MAX_SECONDS, TimeUnit.SECONDS);
    channel
        .closeFuture()
        .addListener(
            closed -> {
              connections.remove(channel);
              deadline.cancel(false);
            });
    handlers.accept(channel.pipeline());
  }

  /**
   * The close skips the handlers, because that of TLS would wait for a client that does not read.
   */
  @SuppressWarnings("FutureReturnValueIgnored") // nothing follows the close
  private static void drop(Channel channel) {
    channel.pipeline().firstContext().close();
  }

  @Override
  public void close() {
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
  }
}
