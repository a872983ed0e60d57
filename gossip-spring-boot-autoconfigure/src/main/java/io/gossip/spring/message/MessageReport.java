package io.gossip.spring.message;

import io.gossip.Messages;
import io.gossip.message.MessageStats;
import io.gossip.spring.actuate.AddOnHealth;
import io.gossip.spring.actuate.MessageCounts;
import io.gossip.spring.support.beans.FirstUse;
import java.util.LinkedHashMap;
import java.util.Map;

/** Tells endpoint, health and meters what has happened to messages. */
public final class MessageReport implements MessageCounts.Source, AddOnHealth {

  final FirstUse firstUse;
  private final Messages messages;
  private final DeliveryLog log;

  /** Reports on the messages of a node, and on their delivery. */
  public MessageReport(Messages messages, MessageDelivery delivery) {
    this.messages = messages;
    this.log = delivery.log();
    this.firstUse = delivery.firstUse();
  }

  @Override
  public MessageCounts counts() {
    MessageStats stats = messages.stats();
    return new MessageCounts(
        stats.published(),
        stats.delivered(),
        stats.missed(),
        stats.refused(),
        log.unknownCount(),
        log.unreadableCount(),
        log.failureCount(),
        stats.waiting(),
        stats.recentLag().toMillis());
  }

  @Override
  public Map<String, ?> healthDetails() {
    MessageCounts counts = counts();
    if (counts.published() + counts.delivered() + counts.missed() + counts.refused() == 0) {
      return Map.of();
    }
    // A map needs no hints for a native image.
    Map<String, Long> details = new LinkedHashMap<>();
    details.put("published", counts.published());
    details.put("delivered", counts.delivered());
    details.put("missed", counts.missed());
    details.put("refused", counts.refused());
    details.put("unreadable", counts.unreadable());
    details.put("lagMillis", counts.lagMillis());
    return Map.of("messages", details);
  }
}
