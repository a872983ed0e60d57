package io.gossip.spring.fleet.eureka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.gossip.spring.fleet.server.OpenConnections;
import io.gossip.spring.service.Members;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The waits and failures of one request, in virtual time. */
class ExchangeTest {

  @AutoClose private final AnsweringMember member = new AnsweringMember(Map.of());

  @AutoClose("finishAndReleaseAll")
  private final EmbeddedChannel client =
      new EmbeddedChannel() {
        @Override
        protected SocketAddress remoteAddress0() {
          return new InetSocketAddress(NetUtil.LOCALHOST4, 1);
        }
      };

  @BeforeEach
  void joinJustNow() {
    client.freezeTime();
    member.node.start();
    member.join(Members.serving("books-1", "books", 81));
    member.members.onResync(Members.view(AnsweringMember.SELF), 0);
  }

  @Test
  void heartbeatWaitsUntilTheRegistrationsOfOthersArrive() {
    send(member.port.routes, "PUT /eureka/apps/OLD/1");
    assertThat(answerAfter(1_000)).isEmpty();

    member.write("POST", "/apps/OLD", Bodies.of("old", "1", 80));

    assertThat(answerAfter(100)).startsWith("HTTP/1.1 200");
  }

  @ParameterizedTest
  @CsvSource({"/metadata?a=b, 404", "/status?value=ASLEEP, 400", "'', 404"})
  void changeWaitsForAtMostThreeSeconds(String part, int status) {
    send(member.port.routes, "PUT /eureka/apps/OLD/1" + part);

    assertThat(answerAfter(2_900)).isEmpty();
    assertThat(answerAfter(100)).startsWith("HTTP/1.1 " + status);
  }

  @Test
  void registrationWaitsOnlyForThoseThatAKeeperHasAnnounced() {
    HttpRequest post =
        new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.POST, "/eureka/apps/OLD");
    assertThat(member.port.routes.isEarly(post)).isFalse();

    member.node.update(Map.of("gossip.leases", "1"));

    await().until(() -> member.port.routes.isEarly(post));
  }

  @Test
  void failureAfterAWaitIsAnswered() {
    Routes routes = mock();
    CompletableFuture<Reply> reply = new CompletableFuture<>();
    when(routes.answer(any(), any(), any())).thenReturn(reply);
    send(routes, "DELETE /eureka/apps/OLD/1");

    reply.completeExceptionally(new IllegalStateException("planted"));

    assertThat(answerAfter(100)).startsWith("HTTP/1.1 500");
  }

  private void send(Routes routes, String line) {
    new Exchange(
            new RequestGuard(null, false, () -> 0),
            routes,
            new RequestLog(),
            new UnsentBodies(),
            new OpenConnections(1))
        .addTo(client.pipeline());
    client.writeInbound(
        Unpooled.copiedBuffer(line + " HTTP/1.1\r\n\r\n", StandardCharsets.US_ASCII));
  }

  private String answerAfter(int millis) {
    for (int i = 0; i < millis; i++) {
      client.advanceTimeBy(1, TimeUnit.MILLISECONDS);
      client.runPendingTasks();
    }
    client.runPendingTasks();
    return client.outboundMessages().peek() instanceof ByteBuf head
        ? head.toString(StandardCharsets.US_ASCII)
        : "";
  }
}
