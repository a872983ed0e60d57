package io.gossip.spring.fleet.eureka;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.service.Members;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class EurekaLimitsTest {

  @AutoClose private final AnsweringMember member = new AnsweringMember(Map.of());

  @BeforeEach
  void join() {
    member.join(Members.serving("books-1", "books", 81));
  }

  @Test
  void badRequestsAreCountedAndToldWhy() throws IOException {
    assertThat(exchange("hello\r\n\r\n")).startsWith("HTTP/1.1 400");
    assertThat(exchange("GET /eureka/apps/%zz HTTP/1.1\r\n\r\n")).contains("400", "%25");
    assertThat(exchange("GET /" + "a".repeat(5000) + " HTTP/1.1\r\n\r\n"))
        .contains("400", "4096 bytes");

    assertThat(member.port.count(Outcome.MALFORMED)).isEqualTo(3);
  }

  @Test
  void largeBodyIsRefusedWithTheLimit() throws IOException {
    String head = "POST /eureka/apps/A HTTP/1.1\r\nContent-Length: 500000\r\n";

    assertThat(exchange(head + "\r\n" + " ".repeat(500_000))).contains("413", "65536 bytes");
    assertThat(exchange(head + "Expect: 100-continue\r\n\r\n")).startsWith("HTTP/1.1 413");
    assertThat(
            exchange(
                "POST /eureka/apps/A HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n20000\r\n"
                    + " ".repeat(0x20000)
                    + "\r\n0\r\n\r\n"))
        .startsWith("HTTP/1.1 413");
  }

  @Test
  void bodyOfManyMegabytesIsAnsweredToo() throws IOException {
    String head = "POST /eureka/apps/A HTTP/1.1\r\nContent-Length: 20000000\r\n\r\n";

    assertThat(exchange(head + " ".repeat(20_000_000))).startsWith("HTTP/1.1 413");
  }

  @Test
  void clientThatAsksBeforeItSendsItsBodyIsToldToGoOn() throws IOException {
    assertThat(
            exchange(
                "POST /eureka/apps/A HTTP/1.1\r\nExpect: 100-continue\r\nContent-Length: 2\r\n\r\n{}"))
        .containsSubsequence("100 Continue", "400", "instance.app");
  }

  @Test
  void slowReaderOfTheOldestListMakesRoomForNewerLists() {
    UnsentBodies unsent = new UnsentBodies();
    List<EmbeddedChannel> readers =
        Stream.generate(() -> new EmbeddedChannel(new ChannelInboundHandlerAdapter()))
            .limit(6)
            .toList();
    readers.forEach(each -> unsent.add(Body.of("x".repeat(3 << 20)).pieces, each));

    assertThat(readers)
        .extracting(EmbeddedChannel::isOpen)
        .containsExactly(false, true, true, true, true, true);
  }

  @Test
  void requestMayHaveAHundredHeaders() throws IOException {
    String start = "GET /eureka/apps HTTP/1.1\r\n";

    assertThat(exchange(start + "a:\r\n".repeat(100) + "\r\n")).startsWith("HTTP/1.1 200");
    assertThat(exchange(start + "a:\r\n".repeat(101) + "\r\n")).startsWith("HTTP/1.1 400");
  }

  @Test
  void connectionServesOneRequest() throws IOException {
    assertThat(exchange("HEAD /eureka/apps HTTP/1.1\r\n\r\n".repeat(3)))
        .containsOnlyOnce("200 OK")
        .endsWith("\r\n\r\n");
  }

  @Test
  void silentConnectionsKeepNoClientOut() throws IOException {
    List<Socket> silent = new ArrayList<>();
    try {
      while (silent.size() < HttpSockets.MAX_CONNECTIONS) {
        silent.add(member.connect());
      }
      assertThat(member.status("/apps")).isEqualTo(200);
      assertThat(silent.get(0).getInputStream().read()).isEqualTo(-1);
    } finally {
      for (Socket each : silent) {
        each.close();
      }
    }
  }

  @Test
  void addressAboveItsRateDoesNotHoldUpAnother() {
    RequestGuard guard = new RequestGuard(null, false, () -> 0);
    HttpRequest request = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/");
    for (int i = 0; i < 4000; i++) {
      assertThat(guard.refusal(request, NetUtil.LOCALHOST4)).isNull();
    }

    assertThat(guard.refusal(request, NetUtil.LOCALHOST4))
        .extracting(reply -> reply.outcome)
        .isEqualTo(Outcome.LIMITED);
    assertThat(guard.refusal(request, NetUtil.LOCALHOST6)).isNull();
  }

  @Test
  void memberGivesNoOldListAfterALongPause() {
    AtomicBoolean isCatchingUp = new AtomicBoolean(true);
    ReadRoutes routes = new ReadRoutes(member.members, isCatchingUp::get);
    EurekaRequest request =
        Objects.requireNonNull(
            EurekaRequest.of(
                new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/eureka/apps"),
                new byte[0],
                ""));
    assertThat(routes.answer(request).outcome).isEqualTo(Outcome.UNAVAILABLE);

    isCatchingUp.set(false);
    assertThat(routes.answer(request).outcome).isEqualTo(Outcome.OK);
  }

  private String exchange(String request) throws IOException {
    try (Socket socket = member.connect()) {
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      socket.shutdownOutput();
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
