package io.gossip.spring.bus;

import org.springframework.cloud.bus.BusBridge;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;

/** Sends nothing, but refuses the same events as in a cluster. */
public record BridgeWithoutNode(BusRules rules) implements BusBridge {

  @Override
  public void send(RemoteApplicationEvent event) {
    String reason = rules.whyRefused(event);
    if (reason != null) {
      throw new BusEventRefusedException(reason);
    }
  }
}
