package io.gossip.addon.registry.protocol;

import io.gossip.membership.Member;
import io.gossip.wire.Signature;
import org.jspecify.annotations.Nullable;

/** Decides whose writes count, and signs those of this node. */
public interface Trust {
  /** Returns whether this node takes anything from a member. */
  boolean trusts(Member sender);

  /** Returns the signature of a statement; {@code null} if there is no authority. */
  @Nullable Signature sign(byte[] statement);

  boolean isGenuine(byte[] statement, @Nullable Signature signature);

  /** Returns whether a genuine signature is by another key than the one of this node. */
  boolean canReplace(byte[] statement, Signature signature);
}
