package io.gossip.samples.chaos;

/** The process that started this one. */
public final class Parent {

  /** System property that contains its process id. */
  static final String PID = "chaos.parent";

  private Parent() {}

  /**
   * Ends this process when the one that started it ends, even if that one is killed. So no process
   * is left behind.
   */
  public static void endWithParent() {
    Long pid = Long.getLong(PID);
    if (pid != null) {
      ProcessHandle.of(pid)
          .ifPresentOrElse(
              parent -> parent.onExit().thenRun(() -> Runtime.getRuntime().halt(0)),
              () -> Runtime.getRuntime().halt(0));
    }
  }
}
