package io.gossip.spring.quarantine;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Identity;
import io.gossip.membership.NodeId;
import io.gossip.spring.service.AvoidedMembers;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class QuarantineTest {

  private static final Duration TIME = Duration.ofSeconds(2);
  private static final Duration NEARLY = TIME.minusMillis(1);
  private static final Duration INSTANT = Duration.ofMillis(1);
  private static final Identity A = identity("a", 1);
  private static final Identity B = identity("b", 1);

  private final AtomicLong now = new AtomicLong(Long.MAX_VALUE - 1_000); // the time may overflow
  private final Quarantine quarantine = new Quarantine(TIME, now::get);

  @Test
  void onlyAnInstanceThatFailedIsQuarantinedAndOnlyForTheTime() {
    assertThat(quarantine.current().isEmpty()).isTrue();
    quarantine.callFailed(A, "refused");
    assertThat(isQuarantined(A)).isTrue();
    assertThat(isQuarantined(B)).isFalse();
    assertThat(quarantine.rest(A)).isEqualTo(TIME);
    assertThat(quarantine.rest(B)).isNull();
    pass(NEARLY);
    assertThat(isQuarantined(A)).isTrue();
    pass(INSTANT);
    assertThat(isQuarantined(A)).isFalse();
  }

  @Test
  void afterTheTimeOneCallTriesTheInstanceAndOtherCallsStillAvoidIt() {
    quarantine.callFailed(A, "refused");
    pass(TIME);
    assertThat(isQuarantined(A)).isFalse();
    quarantine.callStarted(A);
    assertThat(isQuarantined(A)).isTrue();
    quarantine.callSucceeded(A);
    assertThat(isQuarantined(A)).isFalse();
  }

  @Test
  void eachFailedTrialDoublesTheTimeUpToALimit() {
    Duration expected = TIME;
    for (int failures = 0; failures < 8; failures++) {
      quarantine.callFailed(A, "refused");
      assertThat(quarantine.rest(A)).as("after %s failures", failures).isEqualTo(expected);
      pass(expected);
      assertThat(isQuarantined(A)).isFalse();
      quarantine.callStarted(A);
      if (failures < Quarantine.DOUBLINGS) {
        expected = expected.multipliedBy(2);
      }
    }
  }

  @Test
  void aTrialThatNeverEndsIsFollowedByAnother() {
    quarantine.callFailed(A, "refused");
    pass(TIME);
    quarantine.callStarted(A);
    pass(TIME);
    assertThat(isQuarantined(A)).isFalse();
  }

  @Test
  void callsThatBeganBeforeTheFailureDoNotExtendTheTime() {
    quarantine.callFailed(A, "refused");
    pass(Duration.ofSeconds(1));
    for (int i = 0; i < 100; i++) {
      quarantine.callFailed(A, "refused");
    }
    assertThat(quarantine.rest(A)).isEqualTo(Duration.ofSeconds(1));
  }

  @Test
  void aCallBeforeTheTimeIsOverIsNotATrial() {
    quarantine.callFailed(A, "refused");
    quarantine.callStarted(A); // it was called because all others are quarantined, too
    assertThat(quarantine.rest(A)).isEqualTo(TIME);
  }

  @Test
  void anInstanceThatAnswersIsCalledAtOnceAndItsFailuresAreForgotten() {
    quarantine.callFailed(A, "refused");
    pass(TIME);
    quarantine.callFailed(A, "refused");
    quarantine.callSucceeded(A);
    assertThat(isQuarantined(A)).isFalse();
    quarantine.callFailed(A, "refused");
    assertThat(quarantine.rest(A)).isEqualTo(TIME);
  }

  @Test
  void aRestartedInstanceIsNotQuarantined() {
    quarantine.callFailed(A, "refused");
    assertThat(isQuarantined(identity("a", 2))).isFalse();
  }

  @Test
  void anInstanceThatIsNotTriedForAMinuteIsForgotten() {
    quarantine.callFailed(A, "refused");
    pass(TIME.plusMinutes(1).plusMillis(1));
    quarantine.callFailed(B, "refused"); // removes old entries
    quarantine.callFailed(A, "refused");
    assertThat(quarantine.rest(A)).isEqualTo(TIME);
  }

  @Test
  void theSetOfQuarantinedInstancesIsTheSameObjectUntilItChanges() {
    assertThat(quarantine.current()).isEqualTo(AvoidedMembers.none());
    quarantine.callFailed(A, "refused");
    AvoidedMembers<Identity> out = quarantine.current();
    pass(NEARLY);
    assertThat(quarantine.current()).isSameAs(out);
    pass(INSTANT);
    assertThat(quarantine.current()).isEqualTo(AvoidedMembers.none());
  }

  @Test
  void theTableIsBoundedAndKeepsTheLatest() {
    quarantine.callFailed(A, "refused");
    for (int i = 0; i < Quarantine.MAX_MEMBERS; i++) {
      quarantine.callFailed(identity("m" + i, 1), "refused");
    }
    assertThat(quarantine.current().size()).isEqualTo(Quarantine.MAX_MEMBERS);
    assertThat(isQuarantined(A)).isFalse();
  }

  private static Identity identity(String id, long generation) {
    return new Identity(new NodeId(id), generation);
  }

  private boolean isQuarantined(Identity member) {
    return quarantine.current().contains(member);
  }

  private void pass(Duration time) {
    now.addAndGet(time.toNanos());
  }
}
