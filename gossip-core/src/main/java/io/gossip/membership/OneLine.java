package io.gossip.membership;

import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Shows text of users or of other members in a log line or an error. Line breaks and other control
 * characters are escaped as in Java, so that they can be seen and cannot begin a line of their own.
 */
public final class OneLine {

  private OneLine() {}

  /** Returns the text of a value with its control characters escaped. */
  public static String of(@Nullable Object value) {
    String text = String.valueOf(value);
    if (isPlain(text)) {
      return text;
    }
    StringBuilder line = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      switch (c) {
        case '\n' -> line.append("\\n");
        case '\r' -> line.append("\\r");
        case '\t' -> line.append("\\t");
        default -> line.append(isControl(c) ? String.format(Locale.ROOT, "\\u%04x", (int) c) : c);
      }
    }
    return line.toString();
  }

  /**
   * Returns a failure for the log whose messages are one line each, because exceptions quote the
   * text that has caused them. It is the same object if there is nothing to escape.
   */
  public static Throwable trace(Throwable failure) {
    return trace(failure, new LinkedHashSet<>());
  }

  @SuppressWarnings("ReferenceEquality") // a part that is not the same has been copied
  private static Throwable trace(Throwable failure, Set<Throwable> seen) {
    if (!seen.add(failure)) {
      return new Copy(failure, null); // causes may form a cycle
    }
    Throwable cause = failure.getCause() == null ? null : trace(failure.getCause(), seen);
    Throwable copy = new Copy(failure, cause);
    boolean isSame = cause == failure.getCause() && isPlain(failure.toString());
    for (Throwable suppressed : failure.getSuppressed()) {
      Throwable shown = trace(suppressed, seen);
      copy.addSuppressed(shown);
      isSame &= shown == suppressed;
    }
    return isSame ? failure : copy;
  }

  private static boolean isPlain(String text) {
    return text.chars().noneMatch(OneLine::isControl);
  }

  private static boolean isControl(int c) {
    int type = Character.getType(c);
    return type == Character.CONTROL
        || type == Character.LINE_SEPARATOR
        || type == Character.PARAGRAPH_SEPARATOR;
  }

  /** Has the class and the escaped message of a failure as its message, and its stack trace. */
  private static final class Copy extends Exception {

    private static final long serialVersionUID = 1L;

    Copy(Throwable failure, @Nullable Throwable cause) {
      super(of(failure), cause);
      setStackTrace(failure.getStackTrace());
    }
  }
}
