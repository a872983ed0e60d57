package io.gossip.spring.node;

import io.gossip.membership.NodeId;
import io.gossip.netty.Signing;
import org.jspecify.annotations.Nullable;

/** The id and key that this starter has generated for the node; none if the application has. */
public final class GeneratedIdentity {

  private @Nullable NodeId id;
  private @Nullable Signing signing;

  /** Notes what was generated. */
  public synchronized void set(@Nullable NodeId newId, @Nullable Signing newSigning) {
    id = newId;
    signing = newSigning;
  }

  /** Returns the id; {@code null} if the application has chosen it. */
  public synchronized @Nullable NodeId id() {
    return id;
  }

  /** Returns the key; {@code null} if the node does not sign. */
  public synchronized @Nullable Signing signing() {
    return signing;
  }
}
