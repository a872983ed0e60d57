package io.gossip.internal.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.netty.TransportType;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import io.netty.channel.epoll.Epoll;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SocketErrorsTest {

  @ParameterizedTest
  @EnumSource(TransportType.class)
  void refusedConnectionIsDistinguishedFromAFailedOne(TransportType transport) throws Exception {
    assumeTrue(transport != TransportType.EPOLL || Epoll.isAvailable());
    int closedPort;
    try (ServerSocket once = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      closedPort = once.getLocalPort();
    }
    EventLoop loop = Transport.of(transport).newLoop("refused-test");
    try {
      ChannelFuture connecting =
          new Bootstrap()
              .group(loop)
              .channelFactory(Transport.of(transport).streams())
              .handler(new ChannelInboundHandlerAdapter())
              .connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), closedPort))
              .awaitUninterruptibly();

      SocketErrors errors = Transport.of(transport).errors();
      assertThat(errors.isRefused(connecting.cause(), Duration.ZERO)).isTrue();
      assertThat(errors.isRefused(new IOException("Connection reset"), Duration.ZERO)).isFalse();
      assertThat(errors.isRefused(new ConnectTimeoutException(), Duration.ZERO)).isFalse();
      assertThat(
              errors.isRefused(new ConnectException("connection timed out"), Duration.ofSeconds(3)))
          .isFalse();
    } finally {
      loop.shutdownGracefully(0, 2, TimeUnit.SECONDS);
    }
  }

  @Test
  void refusalOfTheJdkIsFoundInAnyLanguage() {
    Throwable refused = new ConnectException("Verbindungsaufbau abgelehnt");

    assertThat(SocketErrors.NIO.isRefused(refused, Duration.ofMillis(1))).isTrue();
  }

  @Test
  void forbiddenPortIsNotInUse() {
    Throwable forbidden = new BindException("Permission denied");

    assertThat(SocketErrors.NIO.isInUse(forbidden, InetAddress.getLoopbackAddress())).isFalse();
  }
}
