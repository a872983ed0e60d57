package io.gossip.revocation;

import java.util.Collection;

/** Asks an issuer, such as a certificate authority, what is revoked. */
@FunctionalInterface
public interface RevocationSource {

  /**
   * Returns the whole list. It may block, but should have a timeout.
   *
   * @throws Exception if the issuer cannot be asked. Never return an empty list instead: that lifts
   *     all revocations
   */
  Collection<Revocation> revocations() throws Exception;
}
