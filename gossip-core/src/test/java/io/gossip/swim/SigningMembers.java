package io.gossip.swim;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.sim.Effect;
import io.gossip.sim.SimSigner;
import io.gossip.swim.SingleNodeHarness.Actor;
import io.gossip.swim.SwimStats.Drop;
import java.util.ArrayList;
import java.util.List;

/** A node among seven members that all sign, and the misconduct that it reports. */
final class SigningMembers {

  final SingleNodeHarness harness =
      new SingleNodeHarness(SwimConfig.lan(), List.of(), SimSigner.of("self"));
  final List<Actor> members = new ArrayList<>();
  final Actor victim;
  final Actor insider;

  SigningMembers() {
    for (String name : List.of("b", "c", "d", "e", "f", "g", "h")) {
      members.add(harness.member(name, SimSigner.of(name)));
    }
    victim = members.get(0);
    insider = members.get(1);
    harness.effects();
  }

  List<Effect.Refused> complaints() {
    return complaints(harness);
  }

  static List<Effect.Refused> complaints(SingleNodeHarness about) {
    List<Effect.Refused> complaints = new ArrayList<>();
    for (Effect effect : about.effects()) {
      if (effect instanceof Effect.Refused refused) {
        complaints.add(refused);
      }
    }
    return complaints;
  }

  void assertForged() {
    assertForged(1);
  }

  void assertForged(int times) {
    assertThat(harness.swim.stats().dropped(Drop.FORGED)).isEqualTo(times);
    assertThat(complaints())
        .hasSize(times)
        .allSatisfy(refused -> {
          assertThat(refused.source()).isNull(); // any host can forge that address
          assertThat(refused.misconduct()).isEqualTo(Misconduct.FORGED);
        });
  }
}
