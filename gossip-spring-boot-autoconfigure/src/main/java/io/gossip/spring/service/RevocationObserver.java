package io.gossip.spring.service;

/** A bean that has to be told of revocations, because they do not change the view. */
public interface RevocationObserver {

  /** Handles one or more changes of the list. A slow observer delays only itself. */
  void onRevocations();
}
