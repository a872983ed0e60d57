package io.gossip.internal.address;

import java.net.InetAddress;

/**
 * The address that a node announces to the others.
 *
 * @param source why this address was chosen, in words
 * @param isChosen whether another address may replace it: {@code false} if it was configured, or is
 *     the only one that the node listens on
 */
public record AdvertisedAddress(InetAddress address, String source, boolean isChosen) {

  /** Creates an address that was chosen automatically. */
  public AdvertisedAddress(InetAddress address, String source) {
    this(address, source, true);
  }
}
