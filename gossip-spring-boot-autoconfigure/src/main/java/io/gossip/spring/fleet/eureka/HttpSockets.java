package io.gossip.spring.fleet.eureka;

import io.gossip.internal.io.LastingLoop;
import io.gossip.spring.fleet.server.OpenConnections;
import io.gossip.spring.fleet.server.ServerThread;
import io.netty.channel.Channel;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.WriteBufferWaterMark;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The listening socket, the connections and the thread of a running server. */
final class HttpSockets implements AutoCloseable {

  static final int MAX_CONNECTIONS = 1024;
  private static final int MAX_SECONDS = 30;

  private static final WriteBufferWaterMark UNSENT = new WriteBufferWaterMark(8 << 10, 16 << 10);

  private final LastingLoop server;
  private volatile int port;

  /**
   * Listens at an address.
   *
   * @param tasks run once a second on the thread of the server
   */
  HttpSockets(
      InetSocketAddress address,
      BiConsumer<ChannelPipeline, OpenConnections> handlers,
      List<Runnable> tasks)
      throws IOException {
    port = address.getPort();
    server =
        ServerThread.start(
            "gossip-eureka",
            "port for Eureka's clients",
            thread -> {
              Channel socket =
                  thread.listen(
                      new InetSocketAddress(address.getAddress(), port),
                      MAX_CONNECTIONS,
                      UNSENT,
                      (channel, connections) -> {
                        limitTime(channel);
                        handlers.accept(channel.pipeline(), connections);
                      });
              thread.keepOpen(socket);
              port = ((InetSocketAddress) socket.localAddress()).getPort();
              tasks.forEach(thread::eachSecond);
            });
  }

  int port() {
    return port;
  }

  @Nullable String problem() {
    return server.problem();
  }

  private static void limitTime(Channel channel) {
    Future<?> deadline =
        channel
            .eventLoop()
            .schedule(() -> OpenConnections.drop(channel), MAX_SECONDS, TimeUnit.SECONDS);
    channel.closeFuture().addListener(closed -> deadline.cancel(false));
  }

  @Override
  public void close() {
    server.close();
  }
}
