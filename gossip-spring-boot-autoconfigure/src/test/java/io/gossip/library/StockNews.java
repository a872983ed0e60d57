package io.gossip.library;

import io.gossip.spring.message.ClusterMessage;

/** Messages with a common interface that is not sealed. */
public interface StockNews {

  @ClusterMessage("sold-out")
  record SoldOut(String item) implements StockNews {}
}
