package io.gossip.spring.message;

import io.gossip.Messages;
import io.gossip.message.MessageStats;
import org.jspecify.annotations.Nullable;

/**
 * What an application has done with messages since its start, as endpoint, health and meters show
 * it. The messages of caches and of the bus are included.
 *
 * @param published messages that it has published
 * @param delivered messages that have arrived, its own included
 * @param missed how often messages did not arrive, or may not have
 * @param refused messages that it has refused to publish
 * @param unknown delivered messages for whose name it has no record
 * @param unreadable delivered messages that did not fit its record
 * @param listenerFailed exceptions that its listeners of messages threw
 * @param waiting messages that wait for the slowest listener now
 * @param tooOld active members whose version has no messages
 * @param lagMillis longest time that a message of the last one to two minutes has waited at members
 */
public record MessageCounts(
    long published,
    long delivered,
    long missed,
    long refused,
    long unknown,
    long unreadable,
    long listenerFailed,
    int waiting,
    int tooOld,
    long lagMillis) {

  /**
   * Returns the present counts.
   *
   * @param delivery {@code null} if its auto-configuration is excluded
   */
  public static MessageCounts of(Messages messages, @Nullable MessageDelivery delivery) {
    MessageStats stats = messages.stats();
    DeliveryLog log = delivery == null ? new DeliveryLog() : delivery.log();
    return new MessageCounts(
        stats.published(),
        stats.delivered(),
        stats.missed(),
        stats.refused(),
        log.unknownCount(),
        log.unreadableCount(),
        log.failureCount(),
        stats.waiting(),
        stats.tooOld(),
        stats.recentLag().toMillis());
  }
}
