package io.gossip.spring.lifecycle;

/** What a look-up needs besides the members, if it comes before the application starts its node. */
public interface LookUpPreparation {

  /** Does the work, and returns within a limited time. The node runs. */
  void prepareLookUp();
}
