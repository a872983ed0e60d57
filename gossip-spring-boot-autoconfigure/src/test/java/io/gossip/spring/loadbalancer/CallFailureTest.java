package io.gossip.spring.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.timeout.ReadTimeoutException;
import io.netty.handler.timeout.WriteTimeoutException;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.NoRouteToHostException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.http.HttpStatus;
import org.springframework.web.client.HttpServerErrorException;
import org.springframework.web.client.ResourceAccessException;

class CallFailureTest {

  static Stream<Arguments> failures() {
    return Stream.of(
        Arguments.of(new ConnectException("refused"), CallFailure.UNREACHABLE),
        Arguments.of(new ConnectTimeoutException("Netty's"), CallFailure.UNREACHABLE),
        Arguments.of(new HttpConnectTimeoutException("the JDK's"), CallFailure.UNREACHABLE),
        Arguments.of(refusedIn("parseHTTP"), CallFailure.BROKEN),
        Arguments.of(refusedAfter(new EOFException()), CallFailure.BROKEN),
        Arguments.of(
            refusedAfter(new ConnectException("at its other address")), CallFailure.UNREACHABLE),
        Arguments.of(
            refusedAfter(new IOException("java.net.ConnectException: refused")),
            CallFailure.UNREACHABLE),
        Arguments.of(
            new IOException("Error while acquiring from reactor.pool.SimpleDequePool@3e7d0aaa"),
            CallFailure.UNREACHABLE),
        Arguments.of(
            new IOException(
                "Error while acquiring from Http2Pool@1. Max active streams is reached."),
            CallFailure.BROKEN),
        Arguments.of(new NoRouteToHostException(), CallFailure.UNREACHABLE),
        Arguments.of(new UnknownHostException("stock-1"), CallFailure.UNREACHABLE),
        Arguments.of(timeoutIn("java.net.Socket", "connect"), CallFailure.UNREACHABLE),
        Arguments.of(
            timeoutIn("org.eclipse.jetty.io.ManagedSelector$Connect", "run"),
            CallFailure.UNREACHABLE),
        Arguments.of(
            new SocketTimeoutException("Connection idle for too long"), CallFailure.BROKEN),
        Arguments.of(new SocketTimeoutException("Read timed out"), CallFailure.BROKEN),
        Arguments.of(new SocketTimeoutException(), CallFailure.BROKEN),
        Arguments.of(new HttpTimeoutException("request timed out"), CallFailure.BROKEN),
        Arguments.of(new SocketException("Connection reset"), CallFailure.BROKEN),
        Arguments.of(new EOFException(), CallFailure.BROKEN),
        Arguments.of(new TimeoutException(), CallFailure.BROKEN),
        Arguments.of(
            new HttpTimeoutException("too long").initCause(new CancellationException()),
            CallFailure.BROKEN),
        Arguments.of(new IOException(new InterruptedException()), CallFailure.CANCELLED),
        Arguments.of(new CancellationException(), CallFailure.CANCELLED),
        Arguments.of(ReadTimeoutException.INSTANCE, CallFailure.BROKEN),
        Arguments.of(WriteTimeoutException.INSTANCE, CallFailure.BROKEN),
        Arguments.of(new GatewayTimeoutException(), CallFailure.BROKEN),
        Arguments.of(new IllegalStateException("a bug"), CallFailure.OTHER),
        Arguments.of(
            new HttpServerErrorException(HttpStatus.INTERNAL_SERVER_ERROR), CallFailure.OTHER),
        Arguments.of(null, CallFailure.OTHER));
  }

  private static Throwable refusedIn(String method) {
    Throwable refusal = new ConnectException("refused");
    refusal.setStackTrace(
        new StackTraceElement[] {new StackTraceElement("HttpClient", method, null, 0)});
    return refusal;
  }

  private static Throwable refusedAfter(IOException earlier) {
    Throwable refusal = new ConnectException("refused");
    refusal.addSuppressed(earlier);
    return refusal;
  }

  private static Throwable timeoutIn(String type, String method) {
    Throwable timeout = new SocketTimeoutException("Zeit abgelaufen");
    timeout.setStackTrace(new StackTraceElement[] {new StackTraceElement(type, method, null, 0)});
    return timeout;
  }

  @Test
  void timeOutOfARealConnectionIsUnreachable() throws IOException {
    List<Socket> sockets = new ArrayList<>();
    try (ServerSocket full = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Throwable thrown =
          catchThrowable(() -> {
            for (int i = 0; i < 100; i++) { // until its backlog is full
              sockets.add(new Socket());
              sockets.get(i).connect(full.getLocalSocketAddress(), 200);
            }
          });

      assertThat(CallFailure.of(thrown)).isEqualTo(CallFailure.UNREACHABLE);
    } finally {
      for (Socket socket : sockets) {
        socket.close();
      }
    }
  }

  @ParameterizedTest
  @MethodSource("failures")
  void aFailureIsClassifiedByItsCauseEvenIfItIsWrapped(
      @Nullable Throwable thrown, CallFailure expected) {
    assertThat(CallFailure.of(thrown)).isEqualTo(expected);
    if (thrown != null) {
      assertThat(CallFailure.of(new RuntimeException(thrown))).isEqualTo(expected);
      assertThat(CallFailure.of(new CompletionException(new IllegalStateException(thrown))))
          .isEqualTo(expected);
    }
  }

  @Test
  void springsOwnWrapperIsClassifiedByItsCause() {
    assertThat(
            CallFailure.of(
                new ResourceAccessException("I/O error", new ConnectException("refused"))))
        .isEqualTo(CallFailure.UNREACHABLE);
    assertThat(CallFailure.of(new ResourceAccessException("I/O error", new IOException("reset"))))
        .isEqualTo(CallFailure.BROKEN);
  }

  @Test
  void aFullPoolIsDescribedAsTheCallers() {
    class PoolAcquireTimeoutException extends TimeoutException {
      private static final long serialVersionUID = 1;
    }
    assertThat(
            CallFailure.describe(
                new IOException("http://stock/secret", new PoolAcquireTimeoutException())))
        .isEqualTo("this application's pool of connections is full");
  }

  @Test
  void circularCausesAreNotFollowedForever() {
    IllegalStateException one = new IllegalStateException("one");
    one.initCause(new IllegalStateException("two", one));
    assertThat(CallFailure.of(one)).isEqualTo(CallFailure.OTHER);
  }

  /** Like that of the reactive gateway, it extends no timeout of the JDK. */
  private static final class GatewayTimeoutException extends Exception {
    private static final long serialVersionUID = 1;
  }
}
