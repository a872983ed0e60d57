package io.gossip.netty;

import org.jspecify.annotations.Nullable;

/** Thrown when a run of a node cannot start. It then holds no socket and no thread. */
public final class ShellStartException extends Exception {

  private static final long serialVersionUID = 1L;

  private enum Kind {
    PORT_IN_USE,
    MODULE_MISSING,
    OTHER
  }

  private final Kind kind;

  private ShellStartException(String message, @Nullable Throwable cause, Kind kind) {
    super(message, cause);
    this.kind = kind;
  }

  public static ShellStartException portInUse(String message, Throwable cause) {
    return new ShellStartException(message, cause, Kind.PORT_IN_USE);
  }

  public static ShellStartException moduleMissing(String message) {
    return new ShellStartException(message, null, Kind.MODULE_MISSING);
  }

  public static ShellStartException because(String message, @Nullable Throwable cause) {
    return new ShellStartException(message, cause, Kind.OTHER);
  }

  /** Returns whether all ports that were tried are in use. */
  public boolean isPortInUse() {
    return kind == Kind.PORT_IN_USE;
  }

  /** Returns whether the Java runtime lacks a module. The message names it. */
  public boolean isModuleMissing() {
    return kind == Kind.MODULE_MISSING;
  }
}
