package io.gossip.addon.registry.protocol;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.registry.WriteResult;
import io.gossip.sim.SimNode;
import io.gossip.sim.SimRegistry;
import io.gossip.sim.Simulation;
import io.gossip.wire.MessageType;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StatusProtocolTest {
  private final Simulation sim = new Simulation(1).assembled(3);
  private final SimRegistry asking = sim.node(0).registry();
  private final SimNode target = sim.node(2);

  @Test
  void eachRequestIsTakenOnceAndInOrderThoughPacketsAreLost() {
    sim.faults().lose(List.of(target), 0.15, 0.15);
    List<String> statuses = IntStream.range(0, 30).mapToObj(Integer::toString).toList();
    for (int i = 0; i < statuses.size(); i++) {
      sim.node(i % 3).registry().ask(target, statuses.get(i));
      sim.run(ofSeconds(4));
    }

    assertThat(target.registry().statuses).isEqualTo(statuses);
    assertThat(asking.results).hasSize(10).containsOnly(WriteResult.DONE);
  }

  @Test
  void delayedRequestDoesNotUndoALaterOne() {
    sim.faults().clog(List.of(sim.node(0)), List.of(target)).lasting(ofSeconds(5));
    asking.ask(target, "DOWN");
    sim.run(ofSeconds(4)).node(1).registry().ask(target, "UP");
    sim.run(ofSeconds(4));

    assertThat(asking.results).containsExactly(WriteResult.UNCONFIRMED);
    assertThat(target.stats().received(MessageType.STATUS_REQUEST)).isGreaterThan(1);
    assertThat(target.registry().statuses).containsExactly("UP");
  }

  @Test
  void operatorLearnsWhyAMemberDoesNotTakeTheStatus() {
    sim.node(1).leave();
    sim.run(ofSeconds(5));
    asking.trust.use(7);
    List.of(sim.node(1), target).forEach(each -> asking.ask(each, "DOWN"));
    sim.run(ofSeconds(1));

    assertThat(asking.results).containsExactly(WriteResult.UNKNOWN, WriteResult.REFUSED);
    assertThat(target.registry().statuses).isEmpty();
  }
}
