package io.gossip.spring.loadbalancer.calls;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.gossip.spring.discovery.WebAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.LoggerFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class CallReportsTest {

  private static final long SECOND = 1_000_000_000;

  private final AtomicLong now = new AtomicLong();
  private final ServiceCalls mail = new CallTable(Rules.DEFAULT, now::get).of("reported-mail");
  private final Callee instance =
      new Callee(new WebAddress("host", 80).identity(), "reported-mail", "host", 80);

  private final Logger logger = (Logger) LoggerFactory.getLogger(FailedCalls.class);

  @BeforeEach
  void showInfo() {
    logger.setLevel(Level.INFO);
  }

  @AfterEach
  void hideInfo() {
    logger.setLevel(null);
  }

  @Test
  void aFailedCallIsNamedWithoutTheParametersOfItsUrl(CapturedOutput output) {
    call("2", Call.End.FAILED, 0);

    assertThat(output)
        .contains(
            "A call to reported-mail failed: GET /letters/7 at mail-1 (version 2, host:80): status 500")
        .doesNotContain("secret");
  }

  @Test
  void aServiceHangsWhileNoCallIsAnsweredAndItsOldErrorIsNotTheCause() {
    call("1", Call.End.FAILED, 0);
    List<Call> waiting = new ArrayList<>();
    for (int second = 0; second < 45; second++) {
      assertThat(mail.hangingCalls()).isZero();
      waiting.add(mail.begin(instance, new Object()));
      now.addAndGet(SECOND);
    }

    assertThat(mail.hangingCalls()).isEqualTo(45);
    assertThat(mail.errorOfFailing(instance.identity())).isEqualTo("no answer within 45000 ms");

    mail.end(waiting.getFirst(), Call.End.ANSWERED, "");
    assertThat(mail.hangingCalls()).isZero();
  }

  @Test
  void theLogAndTheListAreBounded(CapturedOutput output) {
    for (int i = 0; i < 1000; i++) {
      call("2", Call.End.FAILED, 0);
    }
    call("2", Call.End.FAILED, 11 * SECOND);

    assertThat(
            output.getAll().lines().filter(line -> line.contains("A call to reported-mail failed")))
        .hasSize(6)
        .last()
        .asString()
        .contains("and 995 more");
    assertThat(mail.lastFailures()).hasSize(20);
  }

  @Test
  void eachVersionHasItsTrueTimesInAllAndInTheLastMinute() {
    call("1", Call.End.ANSWERED, SECOND);
    now.addAndGet(70 * SECOND);
    call("1", Call.End.ANSWERED, SECOND / 50);
    call("1", Call.End.FAILED, SECOND / 100 * 3);
    call("1", Call.End.REFUSED, SECOND);
    call("2", Call.End.REJECTED, 0);

    VersionCalls.Figures once = new VersionCalls.Figures(1, 0, 0.0, 0.0);
    assertThat(mail.versions())
        .containsExactlyInAnyOrder(
            new VersionCalls(
                "1",
                null,
                new VersionCalls.Figures(4, 2, 350.0, 1000.0),
                new VersionCalls.Figures(3, 2, 25.0, 30.0)),
            new VersionCalls("2", null, once, once));
  }

  @Test
  void anOutageLastsFromSeveralSecondsOfFailuresToASuccessOrACalmMinute() {
    for (int i = 0; i < 5; i++) {
      call("1", Call.End.FAILED, 0);
    }
    assertThat(mail.outage()).isNull();
    now.addAndGet(2 * SECOND);
    assertThat(mail.outage()).isNotNull();
    now.addAndGet(60 * SECOND);
    assertThat(mail.outage()).isNull();
    call("1", Call.End.FAILED, 0);
    assertThat(mail.outage()).isNotNull();
    call("1", Call.End.REJECTED, 0);
    assertThat(mail.outage()).isNull();
  }

  @Test
  void aCallThatIsGivenUpHasFailedOnlyAfterAnUnusualWait() {
    call("1", Call.End.CANCELLED, SECOND / 100);
    assertThat(mail.lastFailures()).isEmpty();

    call("1", Call.End.CANCELLED, 2 * SECOND);
    assertThat(mail.lastFailures()).singleElement().asString().endsWith("gave up after 2000 ms");
  }

  private void call(String version, Call.End end, long nanos) {
    URI url = URI.create("http://mail/letters;jsessionid=secret/7?token=secret");
    Call call =
        mail.begin(
            instance, new Object(), false, new CallLabel("GET", url, "mail-1", version, null));
    now.addAndGet(nanos);
    mail.end(call, end, "status 500");
  }
}
