package io.gossip.addon.seeds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SourceThreadsTest {

  private final AtomicLong now = new AtomicLong();
  private final SourceThreads threads = new SourceThreads(now::get);
  private final CompletableFuture<Boolean> end = new CompletableFuture<>();
  private final AtomicInteger hanging = new AtomicInteger();

  @AfterEach
  void endCalls() {
    end.complete(true);
  }

  @Test
  void aCallThatHangsIsLeftBehindAfterItsTime() {
    hang();
    now.addAndGet(SourceThreads.TIMEOUT_NANOS - 1);
    assertThat(threads.giveUpIfOverdue()).isFalse();

    now.incrementAndGet();
    assertThat(threads.giveUpIfOverdue()).isTrue();

    CompletableFuture<Boolean> next = new CompletableFuture<>();
    threads.execute(() -> next.complete(true));
    assertThat(next).succeedsWithin(Duration.ofSeconds(20));
  }

  @Test
  void anHourOfCallsThatNeverEndTakesEightThreads() {
    hang();
    for (int seconds = 5; seconds <= 3_600; seconds += 5) {
      now.set(Duration.ofSeconds(seconds).toNanos());
      if (threads.giveUpIfOverdue()) {
        hang();
      }
    }

    assertThat(hanging).hasValue(8);
  }

  private void hang() {
    int before = hanging.get();
    threads.execute(() -> {
      hanging.incrementAndGet();
      end.join();
    });
    await().pollInterval(Duration.ofMillis(2)).until(() -> hanging.get() > before);
  }
}
