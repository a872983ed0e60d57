package io.gossip.librarytwins;

import io.gossip.spring.message.ClusterMessage;

/** Two messages with the same name. */
public interface Twins {

  @ClusterMessage("twin")
  record One() implements Twins {}

  @ClusterMessage("twin")
  record Other() implements Twins {}
}
