package io.gossip.spring.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Membership;
import io.gossip.spring.calls.CallTable;
import io.gossip.spring.calls.Callee;
import io.gossip.spring.calls.Rules;
import io.gossip.spring.calls.ServiceCalls;
import io.gossip.spring.diagnostics.InstanceLostException;
import io.gossip.spring.portcheck.LostCalls;
import io.gossip.spring.service.Members;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.mock.http.MockHttpInputMessage;
import org.springframework.mock.http.client.MockClientHttpRequest;
import org.springframework.mock.http.client.MockClientHttpResponse;

/** Clients that return a response although their instance was lost and their thread interrupted. */
class RestClientCallsTest {

  private static final Member SELF = Members.member("self", Map.of());
  private static final Member DEAD = Members.serving("a", "stock", 81).with(MemberStatus.DEAD);

  private final LostCalls lost =
      new LostCalls(
          () -> new Membership(2, 0, SELF, List.of(SELF), List.of(DEAD)),
          service -> List.of(),
          vanished -> {});

  @AfterEach
  void stop() {
    lost.destroy();
  }

  @Test
  void aResponseWithoutAStatusBecomesAnExceptionThatNamesTheInstance() {
    assertThatExceptionOfType(InstanceLostException.class)
        .isThrownBy(() -> callThatReturns(new Unreadable()))
        .withMessageContaining("instance a of stock");
    assertThat(Thread.interrupted()).isFalse();
  }

  @Test
  void anAnswerThatHasArrivedAfterAllIsKept() throws IOException {
    assertThat(callThatReturns(new MockClientHttpResponse()).getStatusCode())
        .isEqualTo(HttpStatus.OK);
    assertThat(Thread.interrupted()).isFalse();
  }

  private ClientHttpResponse callThatReturns(ClientHttpResponse response) throws IOException {
    try (Socket refusing = new Socket()) {
      refusing.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      Callee callee = new Callee(DEAD.identity(), "stock", "127.0.0.1", refusing.getLocalPort());
      ServiceCalls stock = new CallTable(Rules.DEFAULT, System::nanoTime).of("stock");
      ClientHttpRequestInterceptor balancing =
          (request, body, execution) -> {
            Objects.requireNonNull(BlockingAttempts.current())
                .began(
                    new Attempt(
                        stock,
                        stock.begin(callee, request),
                        new AttemptRules(true, lost),
                        failure -> {}));
            while (!Thread.currentThread().isInterrupted()) {
              LockSupport.park();
            }
            return response;
          };
      return RestClientCalls.watched(balancing)
          .intercept(new MockClientHttpRequest(), new byte[0], (request, body) -> response);
    }
  }

  private static final class Unreadable extends MockHttpInputMessage implements ClientHttpResponse {

    Unreadable() {
      super(new byte[0]);
    }

    @Override
    public HttpStatusCode getStatusCode() throws IOException {
      throw new SocketException("Closed by interrupt");
    }

    @Override
    public String getStatusText() throws IOException {
      return getStatusCode().toString();
    }

    @Override
    public void close() {}
  }
}
