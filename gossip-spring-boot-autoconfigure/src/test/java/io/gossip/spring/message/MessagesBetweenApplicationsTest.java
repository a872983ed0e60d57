package io.gossip.spring.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.message.MessageRefusedException;
import io.gossip.message.Publication;
import io.gossip.spring.Cluster;
import io.gossip.spring.message.Inbox.Price;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.InputStream;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class MessagesBetweenApplicationsTest {

  private static final Price APPLE = new Price("apple", 1);
  private static final Price PEAR = new Price("pear", 2);

  @Test
  void messagesArriveAreShownAndAGapIsReported() throws Exception {
    try (Cluster cluster = new Cluster()) {
      var shop = cluster.plain(Inbox.class, "shop", "spring.main.lazy-initialization=true");
      var pricing =
          cluster.web(
              Inbox.class,
              "pricing",
              "spring.jackson.property-naming-strategy=UPPER_CAMEL_CASE",
              "management.endpoints.web.exposure.include=gossip,health",
              "management.endpoint.health.show-details=always");
      Cluster.awaitMembers(pricing, 2);
      ClusterMessages messages = pricing.getBean(ClusterMessages.class);

      messages.publish(APPLE);
      assertThatThrownBy(() -> messages.publish(new Price("a".repeat(256 * 1024), 1)))
          .isInstanceOf(MessageRefusedException.class);
      Publication last = messages.publish(PEAR);

      assertThat(last.members()).isOne();
      assertThat(last.held()).succeedsWithin(Cluster.PATIENCE);
      shop.getBean(Inbox.class).expect(APPLE, PEAR);
      pricing.getBean(Inbox.class).expect(APPLE, PEAR);
      for (String path : List.of("/actuator/gossip", "/actuator/health")) {
        try (InputStream answer = Cluster.management(pricing, path).toURL().openStream()) {
          assertThat(JsonMapper.shared().readTree(answer).findPath("messages").toString())
              .contains(
                  "\"published\":2",
                  "\"delivered\":2",
                  "\"missed\":0",
                  "\"refused\":1",
                  "lagMillis");
        }
      }
      MeterRegistry meters = pricing.getBean(MeterRegistry.class);
      assertThat(
              meters
                  .get("gossip.cluster.messages")
                  .tag("event", "refused")
                  .functionCounter()
                  .count())
          .isOne();

      pricing.stop();
      pricing.start();
      messages.publish(APPLE);
      pricing.getBean(Inbox.class).expect(APPLE, PEAR, MessagesMissedEvent.Reason.AWAY, APPLE);
      shop.getBean(Inbox.class).expect(APPLE, PEAR, APPLE);
    }
  }
}
