package io.gossip;

/** Thrown when a library has a version that gossip does not run on. No node has been created. */
public final class UnsupportedVersionException extends IllegalStateException {

  private static final long serialVersionUID = 1L;

  private final String problem;
  private final String remedy;

  /**
   * Creates the exception.
   *
   * @param needed the library and its oldest supported version
   * @param found what the class path has instead
   * @param remedy a sentence without a full stop
   */
  public UnsupportedVersionException(String needed, String found, String remedy) {
    this("Gossip needs " + needed + " or newer, but the class path has " + found, remedy);
  }

  private UnsupportedVersionException(String problem, String remedy) {
    super(problem + ". " + remedy);
    this.problem = problem;
    this.remedy = remedy;
  }

  /** Returns which version is needed and which was found, as a sentence without a full stop. */
  public String problem() {
    return problem;
  }

  /** Returns what to do, as a sentence without a full stop. */
  public String remedy() {
    return remedy;
  }
}
