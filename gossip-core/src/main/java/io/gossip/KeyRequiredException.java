package io.gossip;

import io.gossip.membership.OneLine;

/**
 * Thrown when a node would reach beyond its machine without a key, or with a key that can be
 * guessed. No node has been created.
 */
public final class KeyRequiredException extends IllegalArgumentException {

  private static final long serialVersionUID = 1L;

  private final String problem;
  private final String remedy;

  KeyRequiredException(String problem, String remedy) {
    super(OneLine.of(problem + ". " + remedy));
    this.problem = OneLine.of(problem);
    this.remedy = remedy;
  }

  /** Returns what reaches beyond the machine, as a sentence without a full stop. */
  public String problem() {
    return problem;
  }

  /** Returns what to do, as sentences without the last full stop. */
  public String remedy() {
    return remedy;
  }
}
