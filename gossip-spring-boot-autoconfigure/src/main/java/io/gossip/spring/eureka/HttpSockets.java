package io.gossip.spring.eureka;

import io.gossip.spring.service.PauseWatch;
import io.gossip.spring.service.ServerThread;
import io.netty.channel.Channel;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.WriteBufferWaterMark;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The listening socket, the connections and the thread of a running server. */
final class HttpSockets implements AutoCloseable {

  static final int MAX_CONNECTIONS = 1024;
  private static final int MAX_SECONDS = 30;

  private static final WriteBufferWaterMark UNSENT = new WriteBufferWaterMark(8 << 10, 16 << 10);

  private final ServerThread thread;
  private final Consumer<ChannelPipeline> handlers;

  HttpSockets(Consumer<ChannelPipeline> handlers, PauseWatch pauses) {
    this.handlers = handlers;
    this.thread = new ServerThread("gossip-eureka", MAX_CONNECTIONS, UNSENT, pauses);
  }

  /** Listens at an address, and returns the port. */
  int bind(InetSocketAddress address) throws IOException {
    return ((InetSocketAddress) thread.listen(address, this::accept).localAddress()).getPort();
  }

  void eachSecond(Runnable task) {
    thread.eachSecond(task);
  }

  private void accept(Channel channel) {
    Future<?> deadline =
        channel
            .eventLoop()
            .schedule(() -> ServerThread.drop(channel), MAX_SECONDS, TimeUnit.SECONDS);
    channel.closeFuture().addListener(closed -> deadline.cancel(false));
    handlers.accept(channel.pipeline());
  }

  @Override
  public void close() {
    thread.close();
  }
}
