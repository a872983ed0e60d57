package io.gossip.spring.message;

import io.gossip.spring.GossipNodeCustomizer;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;
import org.springframework.util.unit.DataSize;

/**
 * The properties {@code gossip.messages.*}.
 *
 * @param bufferSize Most memory for messages: those that wait for other members or for listeners,
 *     and those kept for repairs.
 */
@ConfigurationProperties("gossip.messages")
public record GossipMessagesProperties(@DefaultValue("32MB") DataSize bufferSize) {
  /** Returns what gives a node the size of its buffer, if that is set. */
  public static GossipNodeCustomizer customizer(Environment environment) {
    GossipMessagesProperties set =
        Binder.get(environment)
            .bind("gossip.messages", GossipMessagesProperties.class)
            .orElse(null);
    if (set == null) {
      return builder -> {};
    }
    if (set.bufferSize.toMegabytes() < 2) {
      throw new InvalidGossipPropertyException(
          "gossip.messages.buffer-size", set.bufferSize, "must be at least 2MB");
    }
    return builder -> builder.messageBufferBytes(set.bufferSize.toBytes());
  }
}
