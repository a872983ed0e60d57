package io.gossip.internal.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.netty.TransportType;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.epoll.Epoll;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class KeepaliveTest {

  /**
   * Azure's load balancers forget silent streams after 4 minutes; few other devices do so earlier.
   */
  private static final int FIRST_TO_FORGET_SECONDS = 240;

  @ParameterizedTest
  @EnumSource(TransportType.class)
  @EnabledOnOs({OS.LINUX, OS.MAC})
  void keepaliveProbesAreSentWellBeforeStreamsAreForgotten(TransportType transport)
      throws Exception {
    assumeTrue(transport != TransportType.EPOLL || Epoll.isAvailable());
    EventLoop loop = Transport.of(transport).newLoop("keepalive-test");
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      ChannelFuture connecting =
          new Bootstrap()
              .group(loop)
              .channelFactory(Transport.of(transport).streams())
              .handler(new ChannelInboundHandlerAdapter())
              .connect(server.getLocalSocketAddress())
              .syncUninterruptibly();

      Keepalive.OPENER.applyTo(connecting.channel());

      assertThat(connecting.channel().config().getOption(ChannelOption.SO_KEEPALIVE)).isTrue();
      assertThat(times(connecting.channel())).containsExactly(3, 55, 10);
      assertThat(Keepalive.ACCEPTOR.idleSeconds()).isLessThan(FIRST_TO_FORGET_SECONDS);
      connecting.channel().close().syncUninterruptibly();
    } finally {
      loop.shutdownGracefully(0, 2, TimeUnit.SECONDS);
    }
  }

  /** Returns count, idle time and interval, in the order that both transports have. */
  private static Iterable<Object> times(Channel channel) {
    Map<String, Object> found = new TreeMap<>();
    channel
        .config()
        .getOptions()
        .forEach((option, value) -> {
          if (option.name().contains("TCP_KEEP")) {
            found.put(option.name(), value);
          }
        });
    return found.values();
  }
}
