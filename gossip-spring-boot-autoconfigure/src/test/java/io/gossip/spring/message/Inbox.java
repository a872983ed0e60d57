package io.gossip.spring.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.spring.Cluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.context.event.EventListener;

/** A bean that keeps the prices and the gaps that it is told of. */
class Inbox {

  @ClusterMessage("price")
  record Price(String item, int cents) {}

  final List<Object> received = new CopyOnWriteArrayList<>();

  @EventListener
  void price(Price price) {
    received.add(price);
  }

  @EventListener
  void missed(MessagesMissedEvent event) {
    received.add(event.reason());
  }

  void expect(Object... all) {
    await()
        .atMost(Cluster.PATIENCE)
        .pollInterval(Duration.ofMillis(2))
        .until(() -> received.size() >= all.length);
    assertThat(received).containsExactly(all);
  }
}
