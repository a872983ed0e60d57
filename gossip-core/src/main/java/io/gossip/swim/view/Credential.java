package io.gossip.swim.view;

import io.gossip.wire.OwnerKey;
import io.gossip.wire.Signature;
import org.jspecify.annotations.Nullable;

/**
 * A member's key and the member's signatures. They are kept so that this node can pass on the
 * member's statements with proof.
 *
 * @param owner the key, the same for the whole generation
 * @param record the signature of the member's record in the known incarnation
 * @param left the signature of the member's leave; {@code null} unless it has left
 */
public record Credential(OwnerKey owner, Signature record, @Nullable Signature left) {

  public Credential(OwnerKey owner, Signature record) {
    this(owner, record, null);
  }
}
