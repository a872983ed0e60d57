package io.gossip.addon.messages.protocol.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.NodeId;
import io.gossip.message.MissedMessages;
import io.gossip.sim.SimNode;
import io.gossip.sim.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MemberWatchTest {

  private static final Duration BEYOND_RETENTION = Duration.ofMinutes(75);

  private record Listener(List<NodeId> lost) implements MemberWatch.Owner {
    @Override
    public boolean usesMessages() {
      return true;
    }

    @Override
    public void viewChanged(StreamView view) {}

    @Override
    public void missed(MissedMessages missed) {
      if (missed.reason() == MissedMessages.Reason.MEMBER_LOST) {
        lost.add(missed.publisher());
      }
    }

    @Override
    public boolean awaitsListeners() {
      return false;
    }
  }

  private final List<NodeId> lost = new ArrayList<>();
  private final Simulation sim =
      new Simulation(1).extending((_, host) -> new MemberWatch(host, new Listener(lost))).nodes(3);
  private final SimNode other = sim.node(2);

  @BeforeEach
  void formCluster() {
    sim.runUntilConverged(Duration.ofSeconds(10));
  }

  @Test
  void eachListenerReportsASilentMemberWhenItIsForgotten() {
    sim.silence(other);
    sim.run(Duration.ofMinutes(5));
    assertThat(lost).isEmpty();

    sim.run(BEYOND_RETENTION);

    assertThat(lost).containsExactly(other.id(), other.id());
  }

  @Test
  void orWhenANewProcessHasItsId() {
    sim.silence(other);
    sim.run(Duration.ofMinutes(5));

    sim.restart(other);
    sim.run(Duration.ofSeconds(10));

    assertThat(lost).containsExactly(other.id(), other.id());
  }

  @Test
  void aCrashThatIsProvedIsNotReported() {
    sim.crash(other);

    sim.run(BEYOND_RETENTION);

    assertThat(lost).isEmpty();
  }
}
