package io.gossip.spring.otherregistry.instances;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;

class OtherHeartbeatsTest {

  @Test
  void aHeartbeatThatRepeatsItsValueCausesNoRequests() {
    AtomicInteger asked = new AtomicInteger();
    OtherHeartbeats heartbeats = new OtherHeartbeats(asked::incrementAndGet);

    for (int index : List.of(7, 7, 7, 8, 8)) {
      heartbeats.onApplicationEvent(new HeartbeatEvent("consul", index));
    }

    assertThat(asked).hasValue(2);
  }
}
