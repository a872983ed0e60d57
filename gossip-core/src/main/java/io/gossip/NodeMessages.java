package io.gossip;

import io.gossip.addon.messages.MessageExchange;
import io.gossip.message.MessageListener;
import io.gossip.message.MessageStats;
import io.gossip.message.Publication;

/** The messages of a {@link GossipNode}. */
record NodeMessages(MessageExchange exchange) implements Messages {

  @Override
  public Publication publish(String name, byte[] payload) {
    return exchange.publish(name, payload);
  }

  @Override
  public Subscription subscribe(MessageListener listener) {
    return exchange.subscribe(listener)::run;
  }

  @Override
  public MessageStats stats() {
    return exchange.stats();
  }
}
