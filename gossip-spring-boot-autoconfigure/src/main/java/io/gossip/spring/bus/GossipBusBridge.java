package io.gossip.spring.bus;

import io.gossip.Messages;
import io.gossip.message.ReceivedMessage;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.bus.BusBridge;
import org.springframework.cloud.bus.BusConstants;
import org.springframework.cloud.bus.event.AckRemoteApplicationEvent;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;

/** Publishes the events of the bus as messages of the cluster. Thread-safe. */
public final class GossipBusBridge implements BusBridge {

  private static final String NAME = "gossip.bus";

  private final Messages messages;
  private final String name;
  private final BusCodec codec;
  private final BusRules rules;
  private final BusCounts counts;

  /**
   * Creates the bridge.
   *
   * @param topic the value of {@code spring.cloud.bus.destination}, which keeps buses apart
   */
  public GossipBusBridge(
      Messages messages, String topic, BusCodec codec, BusRules rules, BusCounts counts) {
    if (!topic.matches("\\p{Print}{1,100}")) {
      throw new InvalidGossipPropertyException(
          "spring.cloud.bus.destination", topic, "must have 1 to 100 printable ASCII characters");
    }
    this.messages = messages;
    this.name = topic.equals(BusConstants.DESTINATION) ? NAME : NAME + "." + topic;
    this.codec = codec;
    this.rules = rules;
    this.counts = counts;
  }

  /**
   * Publishes an event. Acks are left out, because each event would cause one for each member.
   *
   * @throws BusEventRefusedException if the event is not allowed
   * @throws io.gossip.message.MessageRefusedException if the node does not accept the message
   */
  @Override
  public void send(RemoteApplicationEvent event) {
    if (event instanceof AckRemoteApplicationEvent) {
      return;
    }

    try {
      check(event);
      messages.publish(name, codec.write(event));
    } catch (RuntimeException e) {
      counts.warn(
          BusCounts.Outcome.UNSENT,
          event.getClass().getSimpleName() + " is not sent: " + e.getMessage(),
          null);
      throw e;
    }
    counts.count(BusCounts.Outcome.SENT);
  }

  /**
   * Returns the event in a message.
   *
   * @return {@code null} if the message is not of this bus, or the bus is closed
   */
  @Nullable RemoteApplicationEvent read(ReceivedMessage message) {
    if (!message.name().equals(name)) {
      return null;
    }
    String reason = rules.whyClosed();
    if (reason != null) {
      counts.warn(
          BusCounts.Outcome.REFUSED,
          "A bus event of " + message.publisher() + " is refused: " + reason,
          null);
      return null;
    }
    return codec.read(message.payload());
  }

  private void check(RemoteApplicationEvent event) {
    String reason = rules.whyClosed();
    if (reason == null) {
      reason = rules.whyRefused(event);
    }
    if (reason != null) {
      throw new BusEventRefusedException(reason);
    }
  }
}
