package io.gossip.spring.diagnostics;

/** A type cannot be used as a message. Nothing has been published. */
public final class InvalidClusterMessageException extends IllegalArgumentException {

  private static final long serialVersionUID = 1L;

  private final String problem;
  private final String remedy;

  /** Takes what is wrong and what to do, each as a sentence without a full stop. */
  public InvalidClusterMessageException(String problem, String remedy) {
    super(problem + ". " + remedy);
    this.problem = problem;
    this.remedy = remedy;
  }

  String problem() {
    return problem;
  }

  String remedy() {
    return remedy;
  }
}
