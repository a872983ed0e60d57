package io.gossip.swim.join;

import io.gossip.wire.Proof;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * The reason to ask at an address.
 *
 * @param contact the seed that has the address; {@code null} for none
 * @param via see {@link Join#via}
 * @param proof what an introduction has found
 * @param isAlternative whether a busy seed has named it, so that only a node that is alone asks
 */
record Lead(
    InetSocketAddress address,
    @Nullable SeedContact contact,
    long via,
    Proof proof,
    boolean isAlternative) {

  static Lead via(InetSocketAddress address, long member) {
    return new Lead(address, null, member, Proof.NONE, false);
  }
}
