package io.gossip.spring.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.Settings;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class StartWaitTest {

  /** A fetch in virtual time: each wait brings one more page, as long as the sender has some. */
  private static final class Fetch extends CompletableFuture<Void> {
    private final Settings held = new LocalSettings();
    private final int pages;
    private final int sent;
    private Duration waited = Duration.ZERO;

    Fetch(int pages, int sent) {
      this.pages = pages;
      this.sent = sent;
    }

    @Override
    public Void get(long timeout, TimeUnit unit) throws TimeoutException {
      waited = waited.plusNanos(Math.max(0, unit.toNanos(timeout)));
      if (arrived() < sent) {
        held.set("shop.page" + arrived(), "");
      }
      if (arrived() < pages) {
        throw new TimeoutException();
      }
      complete(null);
      return join();
    }

    int arrived() {
      return held.values().size();
    }

    Fetch await() {
      Object table =
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {Settings.class},
              (proxy, method, arguments) ->
                  method.getName().startsWith("fetch") ? this : method.invoke(held, arguments));
      StartWait.await((Settings) table, Duration.ofMillis(1), () -> true);
      return this;
    }
  }

  @Test
  void startWaitsBeyondItsTimeOutWhileSettingsArrive(CapturedOutput output) {
    assertThat(new Fetch(20, 20).await().arrived()).isEqualTo(20);
    assertThat(output).doesNotContain("startup-timeout");
  }

  @Test
  void startGoesOnAndWarnsWhenTheSenderFallsSilent(CapturedOutput output) {
    assertThat(new Fetch(20, 1).await().waited.toSeconds()).isEqualTo(4);
    assertThat(output).contains("raise gossip.settings.startup-timeout");
  }

  @Test
  void settingsThatNeverStopArrivingHoldTheStartForAboutAMinute() {
    assertThat(new Fetch(1000, 1000).await().waited.toSeconds()).isEqualTo(62);
  }
}
