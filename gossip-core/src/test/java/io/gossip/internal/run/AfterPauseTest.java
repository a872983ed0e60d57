package io.gossip.internal.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AfterPauseTest {
  private final AtomicLong millis = new AtomicLong();
  private final AfterPause pause = new AfterPause(millis::get);

  @ParameterizedTest
  @ValueSource(longs = {0, 5_000, -3_600_000})
  void shortPauseOrAClockThatIsSetBackCausesNoWait(long passed) {
    millis.addAndGet(passed);

    assertThat(pause.whenCurrent()).isDone();
  }

  @Test
  void threadThatWakesBeforeTheNodeWaitsForAPacketAfterTheBacklog() {
    millis.addAndGet(6_000);
    CompletableFuture<Void> current = pause.whenCurrent();
    pause.awake();
    long heardInBacklog = 1_000;

    pause.check(heardInBacklog, since -> heardInBacklog >= since);
    long later = heardInBacklog + AfterPause.BACKLOG_NANOS;
    pause.check(later, since -> heardInBacklog >= since);
    assertThat(current).isNotDone();

    pause.check(later, since -> later >= since);
    assertThat(current).isDone();
  }

  @Test
  void threadThatWakesAfterTheNodeWaitsToo() {
    millis.addAndGet(6_000);
    pause.awake();

    assertThat(pause.whenCurrent()).isNotDone();
  }

  @Test
  void nodeEndsTheWaitIfNoMemberAnswers() {
    millis.addAndGet(6_000);
    CompletableFuture<Void> current = pause.whenCurrent();
    pause.awake();

    millis.addAndGet(AfterPause.LONGEST_WAIT_MILLIS);
    pause.awake();

    assertThat(current).isDone();
  }

  @Test
  void nodeThatStaysPausedCausesOnlyOneWait() {
    millis.addAndGet(6_000);
    assertThat(pause.whenCurrent()).isNotDone();

    millis.addAndGet(60_000);

    assertThat(pause.whenCurrent()).isDone();
  }
}
