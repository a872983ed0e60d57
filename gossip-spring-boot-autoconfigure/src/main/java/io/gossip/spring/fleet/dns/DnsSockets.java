package io.gossip.spring.fleet.dns;

import io.gossip.internal.io.LastingLoop;
import io.gossip.spring.fleet.server.OpenConnections;
import io.gossip.spring.fleet.server.ServerThread;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.handler.codec.LengthFieldPrepender;
import io.netty.handler.codec.dns.DatagramDnsQueryDecoder;
import io.netty.handler.codec.dns.TcpDnsQueryDecoder;
import io.netty.handler.timeout.IdleStateHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/** The UDP socket, the TCP socket and the thread of a running DNS server. */
final class DnsSockets implements AutoCloseable {

  static final int MAX_CONNECTIONS = 256;

  private static final int MAX_QUERY_SIZE = 2048;
  private static final int IDLE_SECONDS = 30;
  private static final int FREE_PORT_ATTEMPTS = 20;

  /** nginx asks for the addresses of all instances at once. */
  private static final int RECEIVE_BUFFER_SIZE = 4 << 20;

  private static final WriteBufferWaterMark UNSENT = new WriteBufferWaterMark(128 << 10, 256 << 10);

  private final QueryHandler handler;
  private final LastingLoop server;
  private volatile int port;

  /**
   * Listens at an address. Port 0 stands for one that is free for both protocols.
   *
   * @param task runs once a second on the thread of the server
   */
  DnsSockets(InetSocketAddress address, QueryHandler handler, Runnable task) throws IOException {
    this.handler = handler;
    port = address.getPort();
    server =
        ServerThread.start(
            "gossip-dns",
            "DNS server",
            thread -> {
              bind(thread, new InetSocketAddress(address.getAddress(), port));
              thread.eachSecond(task);
            });
  }

  private void bind(ServerThread thread, InetSocketAddress address) throws IOException {
    for (int attempt = 1; ; attempt++) {
      Channel streams = thread.listen(address, MAX_CONNECTIONS, UNSENT, this::addStreamHandlers);
      try {
        Channel datagrams = thread.bind(datagrams(), streams.localAddress());
        thread.keepOpen(streams);
        thread.keepOpen(datagrams);
        port = ((InetSocketAddress) streams.localAddress()).getPort();
        if (address.getAddress().isAnyLocalAddress()) {
          new SocketPerAddress(
                  datagrams, this::addDatagramHandlers, SocketPerAddress::ofThisMachine)
              .followOn(thread);
        }
        return;
      } catch (IOException e) {
        streams.close().awaitUninterruptibly();
        if (address.getPort() != 0 || attempt == FREE_PORT_ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  private Bootstrap datagrams() {
    return new Bootstrap()
        .channelFactory((ChannelFactory<Channel>) NioDatagramChannel::new)
        .handler(
            new ChannelInitializer<>() {
              @Override
              protected void initChannel(Channel channel) {
                addDatagramHandlers(channel);
              }
            });
  }

  private void addDatagramHandlers(Channel channel) {
    channel.config().setOption(ChannelOption.SO_RCVBUF, RECEIVE_BUFFER_SIZE);
    channel.pipeline().addLast(new DatagramDnsQueryDecoder(new WholeRecordDecoder()), handler);
  }

  private void addStreamHandlers(Channel channel, OpenConnections connections) {
    channel
        .pipeline()
        .addLast(
            new UnsentAnswers(connections),
            new IdleStateHandler(0, IDLE_SECONDS, 0),
            new LengthFieldPrepender(2),
            new TcpDnsQueryDecoder(new WholeRecordDecoder(), MAX_QUERY_SIZE),
            handler);
  }

  /** Counts the bytes that a client has not read yet. */
  private static final class UnsentAnswers extends ChannelOutboundHandlerAdapter {
    private final OpenConnections connections;

    UnsentAnswers(OpenConnections connections) {
      this.connections = connections;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // it is the promise
    public void write(ChannelHandlerContext context, Object answer, ChannelPromise promise) {
      int bytes = ((ByteBuf) answer).readableBytes();
      connections.hold(context.channel(), bytes);
      context.write(
          answer,
          promise.unvoid().addListener(sent -> connections.hold(context.channel(), -bytes)));
    }
  }

  int port() {
    return port;
  }

  @Nullable String problem() {
    return server.problem();
  }

  @Override
  public void close() {
    server.close();
  }
}
