package io.gossip.spring.fleet.eureka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.GossipProperties.ClientAuth;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class PasswordGuessesTest {
  private static final String RIGHT = "the-right-one";
  private static final InetAddress GUESSING = InetAddress.ofLiteral("10.0.0.1");

  private final AtomicLong nanos = new AtomicLong();
  private final RequestGuard guard =
      new RequestGuard(
          Password.of(
              new GossipEurekaProperties(
                  0,
                  null,
                  "fleet",
                  RIGHT,
                  false,
                  new GossipEurekaProperties.Ssl(null, ClientAuth.NONE)),
              false),
          false,
          nanos::get);

  @Test
  void addressThatGuessesLearnsNothingUntilItHasWaited() {
    for (int i = 0; i < 10; i++) {
      assertThat(send("guess-" + i, GUESSING)).isEqualTo(Outcome.UNAUTHORIZED);
    }

    assertThat(send("guess-10", GUESSING)).isEqualTo(Outcome.LIMITED);
    assertThat(send(RIGHT, GUESSING)).isEqualTo(Outcome.LIMITED);
    assertThat(send(RIGHT, InetAddress.ofLiteral("10.0.0.2"))).isEqualTo(Outcome.OK);
    nanos.addAndGet(Duration.ofSeconds(1).toNanos());
    assertThat(send(RIGHT, GUESSING)).isEqualTo(Outcome.OK);
  }

  @Test
  void clientsWithAnOldPasswordDoNotLockOutOthersAtTheirAddress() {
    for (int i = 0; i < 1_000; i++) {
      assertThat(send("the-old-one", GUESSING)).isEqualTo(Outcome.UNAUTHORIZED);
    }

    assertThat(send(RIGHT, GUESSING)).isEqualTo(Outcome.OK);
  }

  private Outcome send(String password, InetAddress from) {
    HttpRequest request = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/");
    byte[] credential = ("fleet:" + password).getBytes(UTF_8);
    request
        .headers()
        .set("Authorization", "Basic " + Base64.getEncoder().encodeToString(credential));
    Reply refusal = guard.refusal(request, from);
    return refusal == null ? Outcome.OK : refusal.outcome;
  }
}
