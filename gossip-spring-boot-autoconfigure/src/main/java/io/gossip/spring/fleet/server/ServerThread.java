package io.gossip.spring.fleet.server;

import io.gossip.internal.io.LastingLoop;
import io.gossip.spring.support.tasks.Background;
import io.netty.bootstrap.AbstractBootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.ServerChannel;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.net.SocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** The one thread of a small server, from its start to an error or the stop. */
public final class ServerThread {

  /** Opens the sockets and plans the tasks, at the start and again after each error. */
  public interface Opening {
    void open(ServerThread thread) throws IOException;
  }

  private final LastingLoop.Run run;

  private ServerThread(LastingLoop.Run run) {
    this.run = run;
  }

  /**
   * Starts a server.
   *
   * @param part what the log calls the server
   */
  public static LastingLoop start(String name, String part, Opening opening) throws IOException {
    LastingLoop server =
        new LastingLoop(
            name, part, Background::countFailure, run -> opening.open(new ServerThread(run)));
    server.open();
    return server;
  }

  /** Listens for TCP. {@code setUp} must add a handler to each connection. */
  public Channel listen(
      SocketAddress address,
      int maxConnections,
      WriteBufferWaterMark unsent,
      BiConsumer<Channel, OpenConnections> setUp)
      throws IOException {
    OpenConnections connections = new OpenConnections(maxConnections);
    ServerBootstrap server =
        new ServerBootstrap()
            .channelFactory((ChannelFactory<ServerChannel>) NioServerSocketChannel::new)
            .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, unsent)
            .childHandler(
                new ChannelInitializer<>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    connections.add(channel);
                    setUp.accept(channel, connections);
                  }
                });
    return bind(server, address);
  }

  /** Opens any socket on this thread. */
  public Channel bind(AbstractBootstrap<?, ?> socket, SocketAddress address) throws IOException {
    return run.await(socket.group(run.loop()).bind(address));
  }

  /** Has the server opened again if this socket closes. */
  public void keepOpen(Channel socket) {
    run.keepOpen(socket);
  }

  /** Runs a task on this thread once a second, also after it has thrown. */
  @SuppressWarnings("FutureReturnValueIgnored") // it ends with the thread
  public void eachSecond(Runnable task) {
    run.loop().scheduleWithFixedDelay(task, 1, 1, TimeUnit.SECONDS);
  }

  public EventLoop loop() {
    return run.loop();
  }
}
