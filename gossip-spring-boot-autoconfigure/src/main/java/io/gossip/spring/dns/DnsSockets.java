package io.gossip.spring.dns;

import io.gossip.spring.service.PauseWatch;
import io.gossip.spring.service.ServerThread;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.handler.codec.LengthFieldPrepender;
import io.netty.handler.codec.dns.DatagramDnsQueryDecoder;
import io.netty.handler.codec.dns.TcpDnsQueryDecoder;
import io.netty.handler.timeout.IdleStateHandler;
import java.io.IOException;
import java.net.InetSocketAddress;

/** The UDP socket, the TCP socket and the thread of a running DNS server. */
final class DnsSockets implements AutoCloseable {

  static final int MAX_CONNECTIONS = 256;

  private static final int MAX_QUERY_SIZE = 2048;
  private static final int IDLE_SECONDS = 30;
  private static final int FREE_PORT_ATTEMPTS = 20;

  /** nginx asks for the addresses of all instances at once. */
  private static final int RECEIVE_BUFFER_SIZE = 4 << 20;

  private static final WriteBufferWaterMark UNSENT = new WriteBufferWaterMark(128 << 10, 256 << 10);

  private final ServerThread thread;
  private final QueryHandler handler;

  DnsSockets(QueryHandler handler, PauseWatch pauses) {
    this.handler = handler;
    this.thread = new ServerThread("gossip-dns", MAX_CONNECTIONS, UNSENT, pauses);
  }

  /**
   * Listens at an address, and returns it. Port 0 stands for one that is free for both protocols.
   */
  InetSocketAddress bind(InetSocketAddress address) throws IOException {
    for (int attempt = 1; ; attempt++) {
      Channel streams = thread.listen(address, this::addStreamHandlers);
      try {
        thread.bind(datagrams(), streams.localAddress());
        return (InetSocketAddress) streams.localAddress();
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

  private void addStreamHandlers(Channel channel) {
    channel
        .pipeline()
        .addLast(
            new IdleStateHandler(0, IDLE_SECONDS, 0),
            new LengthFieldPrepender(2),
            new TcpDnsQueryDecoder(new WholeRecordDecoder(), MAX_QUERY_SIZE),
            handler);
  }

  void eachSecond(Runnable task) {
    thread.eachSecond(task);
  }

  @Override
  public void close() {
    thread.close();
  }
}
