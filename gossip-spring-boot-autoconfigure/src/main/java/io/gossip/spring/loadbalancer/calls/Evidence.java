package io.gossip.spring.loadbalancer.calls;

/**
 * Evidence that an instance is worse than its peers, in the unit of φ: at 8, an instance like its
 * peers does so badly once in 10⁸ times.
 *
 * <p>It is the logarithm of a likelihood ratio, as in Page's CUSUM test (1954). If the peers fail a
 * share p of their calls, a bad instance is assumed to fail half of the rest as well. So a failure
 * adds log((1 + p) / 2p), and an answer takes away log 2. Where errors are common, an error proves
 * little, and no fixed limit has to suit all services.
 */
final class Evidence {

  /** What an answer takes away. */
  static final double OF_ANSWER = Math.log10(2);

  private Evidence() {}

  /** Returns what a failure adds if the peers fail this share of their calls; may be infinite. */
  static double ofFailure(double peersShare) {
    double share = Math.min(1, peersShare);
    return Math.log10((1 + share) / (2 * share));
  }
}
