package io.gossip.spring.loadbalancer.calls;

/**
 * The evidence that an instance fails several times as often as its peers, although it serves most
 * calls. That happens if only some requests need its broken part. In {@link Failures}, the many
 * answers would outweigh that. Guarded by its service.
 */
final class RareFailures {

  /**
   * The least share of failures, and the least multiple of the peers' share, that is looked for.
   */
  private static final double LEAST_SHARE = 0.05;

  private static final double FACTOR = 5;

  /** From this share of the peers on, {@link Failures} finds such an instance. */
  private static final double COMMON_SHARE = 0.08;

  private static final double ENOUGH = 10;

  /** Such an instance passes its trials, so few further failures must be enough after them. */
  private static final double AFTER_QUARANTINE = 0.8 * ENOUGH;

  /** In powers of ten, like {@link Evidence}. */
  private double evidence;

  private boolean hasJustFailed;

  void count(boolean hasFailed, double peersShare) {
    double usual = Math.max(Failures.LEAST_SHARE, peersShare);
    boolean isBurst = hasFailed && hasJustFailed;
    hasJustFailed = hasFailed;
    if (usual < COMMON_SHARE && !isBurst && (hasFailed || evidence > 0)) {
      double raised = Math.max(LEAST_SHARE, FACTOR * usual);
      double step = Math.log10(hasFailed ? raised / usual : (1 - raised) / (1 - usual));
      evidence = Math.max(0, Math.min(ENOUGH + 1, evidence + step));
    }
  }

  /** Returns whether a request that always fails may be in step with the turns. */
  boolean areSuspicious() {
    return hasJustFailed && evidence >= ENOUGH / 4;
  }

  boolean areTooMany() {
    return evidence >= ENOUGH;
  }

  void released() {
    evidence = Math.min(evidence, AFTER_QUARANTINE);
  }

  void pardon() {
    evidence = 0;
  }
}
