package io.gossip.swim;

import java.net.InetSocketAddress;

/**
 * A join that is more than the start of a member: it unites two clusters, or two processes that met
 * at a reused address.
 *
 * @param with the address of the process on the other side
 */
public record Merge(InetSocketAddress with, Reason reason) {

  /** Why the two sides are taken for one cluster. */
  public enum Reason {
    /** The other process answers at a seed of this node. */
    OWN_SEED,
    /** Both know the same member. */
    COMMON_MEMBER,
    /** Both have a seed at the same address. */
    COMMON_SEED
  }
}
