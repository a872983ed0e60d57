package io.gossip.swim;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.sim.Effect;
import io.gossip.sim.Simulation;
import io.gossip.swim.SingleNodeHarness.Actor;
import io.gossip.swim.SwimReport.Phase;
import io.gossip.wire.JoinMessage.Join;
import io.gossip.wire.JoinMessage.JoinRefused;
import io.gossip.wire.ProbeMessage.Ack;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.RefusalReason;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A node that has begun to leave keeps its own record, whatever comes later. */
class LeavingNodeTest {

  @Test
  void nodeThatLeavesDoesNotForgetItself() {
    SingleNodeHarness harness = new SingleNodeHarness();
    harness.member("b");
    harness.swim.leave(harness.now());
    Membership before = harness.swim.membership();
    harness.effects();

    harness.swim.forget(harness.now(), before.self().id());

    assertThat(harness.effects()).isEmpty();
    assertThat(harness.swim.membership()).isSameAs(before);
  }

  @ParameterizedTest
  @EnumSource(names = {"STALE_GENERATION", "CONFLICT"})
  void refusalOfAnEarlierJoinDoesNotUndoTheLeave(RefusalReason reason) {
    InetSocketAddress address = Simulation.address(50);
    Seed seed = new Seed(address.getAddress().getHostAddress(), address.getPort());
    SingleNodeHarness harness = new SingleNodeHarness(SwimConfig.lan(), List.of(seed));
    harness.swim.resolved(harness.now(), seed, List.of(address));
    long stream = last(harness, Effect.Connected.class).stream();
    harness.swim.connected(harness.now(), stream);
    Join join = (Join) last(harness, Effect.Wrote.class).messages().get(0);
    Actor refuser = harness.new Actor("seed", address);
    harness.member("b").answers = false;
    harness.swim.leave(harness.now());
    Member left = harness.swim.membership().self();
    harness.react();
    harness.effects();

    refuser.writes(stream, new JoinRefused(join.nonce(), reason, left.generation() + 1, ""));

    assertThat(harness.swim.membership().self()).isEqualTo(left);
    assertThat(harness.swim.phase()).isEqualTo(Phase.LEAVING);
    assertThat(harness.effects()).containsExactly(new Effect.Closed(stream));
  }

  @Test
  void lateAnswerOfAnotherProcessWithItsIdDoesNotUndoTheLeave() {
    SingleNodeHarness harness = new SingleNodeHarness();
    Actor member = harness.member("b");
    Actor twin = harness.stranger("self");
    twin.generation++;
    twin.answers = false;
    member.answers = false;
    member.says(twin.alive());
    harness.advanceTime(Duration.ofMillis(1));
    Ping question = harness.sent(Ping.class, twin).get(0);
    harness.swim.leave(harness.now());

    twin.says(new Ack(question.nonce(), 0));

    assertThat(harness.swim.phase()).isEqualTo(Phase.LEAVING);
    assertThat(harness.events()).isEmpty();
  }

  private static <E extends Effect> E last(SingleNodeHarness harness, Class<E> kind) {
    harness.react();
    List<E> found = harness.effects().stream().filter(kind::isInstance).map(kind::cast).toList();
    return found.get(found.size() - 1);
  }
}
