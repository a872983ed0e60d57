package io.gossip.spring.loadbalancer.calls;

/** The calls that are bad in one way, in the caller's zone and in a sample of the other zones. */
final class ZoneShares {

  /** The {@link Evidence} against the zone. A single bad instance is avoided earlier. */
  private static final double ENOUGH = 16;

  private static final int LEAST_SAMPLE = 10;

  private static final FailureShare NOTHING = new FailureShare();

  private final Failures near = new Failures();
  private FailureShare nearSinceSample = new FailureShare();
  private int farCalls;
  private int farBad;

  /** Creates it with the share that is assumed of the other zones before any call. */
  ZoneShares(double farShare) {
    near.peersShare = farShare;
  }

  /** Counts a call in the zone, and returns whether that completes the evidence against it. */
  boolean countNear(boolean isBad) {
    near.count(isBad);
    nearSinceSample.count(isBad);
    near.peersShare = Math.min(near.peersShare, nearSinceSample.without(NOTHING, 1));
    if (near.evidence() < ENOUGH) {
      return false;
    }
    near.pardon();
    return true;
  }

  void countFar(boolean isBad) {
    farBad += isBad ? 1 : 0;
    if (++farCalls >= LEAST_SAMPLE) {
      near.peersShare = (double) farBad / farCalls;
      nearSinceSample = new FailureShare();
    }
  }

  /** Returns the share of bad calls that the other zones are taken to have. */
  double farShare() {
    return near.peersShare;
  }

  void beginSample() {
    farCalls = 0;
    farBad = 0;
  }
}
