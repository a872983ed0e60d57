package io.gossip.spring.lifecycle;

import io.gossip.spring.GossipInstanceProperties;

/** Defaults for the application's service that come from elsewhere, such as another registry. */
public interface InstanceDefaults {

  /** Has no defaults. */
  InstanceDefaults NONE = own -> own;

  /** Returns the properties of the service with these defaults. */
  GossipInstanceProperties applyTo(GossipInstanceProperties own);
}
