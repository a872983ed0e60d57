package io.gossip;

import java.io.IOException;
import java.util.List;

/** Throws as code in Kotlin or with Lombok does. */
public final class Throwing {

  private Throwing() {}

  /** Returns one of each kind that the code of an application may throw. */
  public static List<Throwable> anything() {
    return List.of(
        new IOException("thrown by a test"),
        new AssertionError("thrown by a test"),
        new Unprintable());
  }

  /** Throws this, also if it is a checked exception. */
  public static void sneakily(Throwable thrown) {
    Throwing.<RuntimeException>as(thrown);
  }

  @SuppressWarnings("unchecked") // the cast is what hides it from the compiler
  private static <T extends Throwable> void as(Throwable thrown) throws T {
    throw (T) thrown;
  }

  /** Makes the logging fail, as a full heap does. */
  private static final class Unprintable extends RuntimeException {
    @Override
    public StackTraceElement[] getStackTrace() {
      throw new OutOfMemoryError("thrown by a test");
    }
  }
}
