package io.gossip.spring.quarantine;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Identity;
import io.gossip.membership.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ResponseTimesTest {

  private static final long LEAST = 300;
  private static final Identity A = identity("a", 1);
  private static final Identity B = identity("b", 1);

  private final AtomicLong now = new AtomicLong(Long.MAX_VALUE - 1_000); // the time may overflow
  private final ResponseTimes times = new ResponseTimes(Duration.ofMillis(LEAST), 8, now::get);

  @Test
  void aCallThatWaitsTooLongIsNoticedAtTheNextCallToAnyInstance() {
    answer(A, 0);
    assertThat(times.recordCall(A)).isEmpty();
    pass(LEAST - 1);
    assertThat(times.recordCall(B)).isEmpty();
    pass(1);
    assertThat(times.recordCall(B)).containsExactly(A);
  }

  @Test
  void anOverdueInstanceIsReportedOnceUntilItAnswers() {
    answer(A, 0);
    times.recordCall(A);
    pass(LEAST);
    assertThat(times.recordCall(A)).containsExactly(A);
    pass(10 * LEAST);
    assertThat(times.recordCall(A)).isEmpty();

    times.recordAnswer(A);
    answer(A, 0);
    times.recordCall(A);
    pass(40 * LEAST);
    assertThat(times.recordCall(B)).containsExactly(A);
  }

  @Test
  void anAnswerToOneCallCountsForAll() {
    answer(A, 0);
    times.recordCall(A);
    pass(LEAST - 1);
    times.recordCall(A);
    times.recordAnswer(A); // the first call may never end: its client has given up
    pass(100 * LEAST);
    assertThat(times.recordCall(B)).isEmpty();
  }

  @Test
  void aCancelledCallDoesNotCount() {
    Object cancelled = new Object();
    answer(A, 0);
    times.recordCall(A, cancelled);
    pass(LEAST - 1);
    times.recordCancellation(A, cancelled);
    pass(100 * LEAST);
    times.recordCall(A);
    pass(LEAST - 1);
    assertThat(times.recordCall(B)).isEmpty();
    pass(1);
    assertThat(times.recordCall(B)).containsExactly(A);
  }

  @Test
  void anInstanceIsOverdueForItsOtherCallsThoughOneWasCancelled() {
    Object cancelled = new Object();
    answer(A, 0);
    times.recordCall(A, cancelled);
    times.recordCall(A);
    times.recordCancellation(A, cancelled);
    pass(LEAST);
    assertThat(times.recordCall(B)).containsExactly(A);
  }

  @Test
  void aSlowInstanceHasThreeTimesItsUsualTime() {
    for (int i = 0; i < 10; i++) {
      assertThat(answer(A, 2_000)).isEmpty();
    }
    times.recordCall(A);
    pass(3 * 2_000 - 1);
    assertThat(times.recordCall(A)).isEmpty();
    pass(1);
    assertThat(times.recordCall(A)).containsExactly(A);
  }

  @Test
  void anInstanceThatIsSlowEveryOtherTimeIsNotOverdue() {
    for (int i = 0; i < 50; i++) {
      assertThat(answer(A, i % 2 == 0 ? 100 : 1_100)).isEmpty();
    }
  }

  @Test
  void slowFirstAnswersAreSoonForgotten() {
    answer(A, 800);
    for (int i = 0; i < 15; i++) {
      answer(A, 0);
    }
    times.recordCall(A);
    pass(LEAST + 30);
    assertThat(times.recordCall(B)).containsExactly(A);
  }

  @Test
  void aLongPollIsOverdueOnlyLongAfterItsUsualTime() {
    for (int i = 0; i < 100; i++) {
      answer(A, 60_000);
    }
    times.recordCall(A);
    pass(90_000);
    assertThat(answer(B, 0)).isEmpty();
    pass(90_000);
    assertThat(answer(B, 0)).containsExactly(A);
  }

  @Test
  void phiIsTheDecimalLogarithmOfTheShareOfSlowerAnswers() {
    answerFastAndOnceIn(10_000);
    times.recordCall(A);
    pass(LEAST - 1);
    assertThat(times.phi(A)).isZero();
    pass(1);
    assertThat(times.phi(A)).isBetween(2.99, 3.01);
    pass(1_000_000);
    assertThat(times.phi(A)).isEqualTo(ResponseTimes.MAX_PHI);
  }

  @Test
  void slowCallsThatBeginTogetherCountAsOne() {
    answerFastAndOnceIn(10_000);
    for (int i = 0; i < 100; i++) {
      times.recordCall(A);
    }
    pass(10_000);
    assertThat(times.recordCall(B)).isEmpty();
  }

  @Test
  void aLowerThresholdIsReachedSooner() {
    ResponseTimes strict = new ResponseTimes(Duration.ofMillis(LEAST), 2, now::get);
    strict.recordCall(A);
    pass(2 * LEAST);
    assertThat(strict.recordCall(B)).containsExactly(A);
  }

  @Test
  void onePauseOfTenSecondsDoesNotBecomeTheUsualTime() {
    answerFastAndOnceIn(10_000);
    List<Identity> overdue = new ArrayList<>();
    for (int i = 0; i < 3 * LEAST; i++) {
      overdue.addAll(times.recordCall(A));
      pass(1);
    }
    assertThat(overdue).containsExactly(A);
  }

  @Test
  void anInstanceThatHasNeverAnsweredHasMoreTime() {
    times.recordCall(A);
    pass(3 * LEAST - 1);
    assertThat(times.recordCall(B)).isEmpty();
    pass(1);
    assertThat(times.recordCall(B)).containsExactly(A);
  }

  @Test
  void aRestartedInstanceIsAnotherInstance() {
    answer(A, 0);
    times.recordCall(A);
    pass(LEAST);
    assertThat(times.recordCall(identity("a", 2))).containsExactly(A);
    pass(LEAST);
    assertThat(times.recordCall(B)).isEmpty();
  }

  @Test
  void severalOverdueInstancesAreReportedTogether() {
    answer(A, 0);
    answer(B, 0);
    times.recordCall(A);
    times.recordCall(B);
    pass(LEAST);
    assertThat(times.recordCall(A)).containsExactly(A, B);
  }

  @Test
  void theTableIsBounded() {
    answer(A, 0);
    times.recordCall(A);
    for (int i = 0; i < ResponseTimes.MAX_MEMBERS; i++) {
      answer(identity("m" + i, 1), 0);
    }
    pass(LEAST);
    assertThat(times.recordCall(B)).isEmpty();
  }

  /** Makes a call that takes this long. Returns the instances that were overdue when it began. */
  private List<Identity> answer(Identity member, long millis) {
    List<Identity> overdue = times.recordCall(member);
    pass(millis);
    times.recordAnswer(member);
    return overdue;
  }

  private void answerFastAndOnceIn(long millis) {
    for (int i = 0; i < 1_000; i++) {
      answer(A, 1);
    }
    answer(A, millis);
  }

  private static Identity identity(String id, long generation) {
    return new Identity(new NodeId(id), generation);
  }

  private void pass(long millis) {
    now.addAndGet(Duration.ofMillis(millis).toNanos());
  }
}
