package io.gossip.spring.service;

import io.netty.bootstrap.AbstractBootstrap;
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
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.SocketAddress;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The one thread of a small server, and its TCP connections. */
public final class ServerThread implements AutoCloseable {

  private final EventLoopGroup loop;
  private final int maxConnections;
  private final WriteBufferWaterMark unsent;

  /** The oldest first. Only the loop uses them. */
  private final Set<Channel> connections = new LinkedHashSet<>();

  /** Starts the thread, and lets it watch for pauses. */
  public ServerThread(
      String name, int maxConnections, WriteBufferWaterMark unsent, PauseWatch pauses) {
    this.loop =
        new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory(name, /* daemon= */ true), NioIoHandler.newFactory());
    this.maxConnections = maxConnections;
    this.unsent = unsent;
    pauses.runOn(loop);
  }

  /** Listens for TCP. {@code setUp} must add a handler to each connection. */
  public Channel listen(SocketAddress address, Consumer<Channel> setUp) throws IOException {
    ServerBootstrap server =
        new ServerBootstrap()
            .channelFactory((ChannelFactory<ServerChannel>) NioServerSocketChannel::new)
            .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, unsent)
            .childHandler(
                new ChannelInitializer<>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    accept(channel);
                    setUp.accept(channel);
                  }
                });
    return bind(server, address);
  }

  /** Runs a task on this thread once a second. */
  @SuppressWarnings("FutureReturnValueIgnored") // it ends with the thread
  public void eachSecond(Runnable task) {
    loop.scheduleWithFixedDelay(task, 1, 1, TimeUnit.SECONDS);
  }

  /** Opens any socket on this thread. */
  public Channel bind(AbstractBootstrap<?, ?> socket, SocketAddress address) throws IOException {
    ChannelFuture bind = socket.group(loop).bind(address);
    if (!bind.awaitUninterruptibly().isSuccess()) {
      throw new IOException(bind.cause().getMessage(), bind.cause());
    }
    return bind.channel();
  }

  /** The oldest connection makes room, so that silent ones keep no client out. */
  private void accept(Channel channel) {
    if (connections.size() >= maxConnections) {
      drop(connections.iterator().next());
    }
    connections.add(channel);
    channel.closeFuture().addListener(closed -> connections.remove(channel));
  }

  /** Closes a connection past its handlers: TLS would wait for a client that does not read. */
  @SuppressWarnings("FutureReturnValueIgnored") // nothing follows the close
  public static void drop(Channel channel) {
    channel.pipeline().firstContext().close();
  }

  @Override
  public void close() {
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
  }
}
