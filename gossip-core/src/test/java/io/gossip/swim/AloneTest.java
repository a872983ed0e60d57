package io.gossip.swim;

import static io.gossip.membership.MemberStatus.ALIVE;
import static io.gossip.membership.MemberStatus.DEAD;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Evidence;
import io.gossip.membership.MembershipEvent.Failed;
import io.gossip.swim.SingleNodeHarness.Actor;
import io.gossip.wire.ProbeMessage.Ack;
import io.gossip.wire.Update;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests a node that hears no other member until its isolation hold has ended. */
class AloneTest {
  private static final Duration UNTIL_HOLD_ENDS = Duration.ofMillis(31_500);

  private static void fallSilent(List<Actor> members) {
    members.forEach(member -> member.answers = member.nacks = false);
  }

  private static SwimConfig withoutStreams() {
    return SwimConfig.lan().toBuilder().streamPing(false).build();
  }

  @Test
  void isolationDoesNotCountTowardsTheTimeOfASuspicion() {
    SingleNodeHarness harness = new SingleNodeHarness(withoutStreams());
    List<Actor> members = harness.members(7);
    harness.advanceTime(Duration.ofSeconds(5));
    Actor subject = members.get(0);
    Actor accuser = members.get(1);
    accuser.says(
        new Update.Suspect(
            subject.handle(), 1, List.of(new Update.Charge(accuser.handle(), Evidence.SILENT))));
    fallSilent(members);
    harness.advanceTime(UNTIL_HOLD_ENDS.plusMillis(1_900));
    assertThat(harness.events()).noneMatch(Failed.class::isInstance);
    harness.advanceTime(Duration.ofSeconds(30));
    assertThat(harness.swim.membership().members()).hasSize(1);
  }

  @Test
  void deathsDeclaredInIsolationAreNotToldToMembersHeardLater() {
    SingleNodeHarness harness = new SingleNodeHarness(withoutStreams());
    List<Actor> members = harness.members(7);
    fallSilent(members);
    Actor heard = members.get(0);
    Actor other = members.get(1);
    for (int i = 0; i < 1_000 && (heard.status() != DEAD || other.status() != DEAD); i++) {
      harness.advanceTime(Duration.ofMillis(100));
    }
    assertThat(other.status()).isEqualTo(DEAD);
    heard.answers = true;
    heard.incarnation = 1;
    heard.disagrees = true; // otherwise this node assumes that it knows all news
    harness.effects();
    heard.says(heard.alive(), new Ack(1, 0));
    harness.advanceTime(Duration.ofSeconds(2));
    assertThat(heard.status()).isEqualTo(ALIVE);
    assertThat(harness.sent(Update.Dead.class, heard)).isEmpty();
  }
}
