package io.gossip.samples.console;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Finds out, without a library, whether there is a terminal, and its size. */
final class Terminal {

  private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final int TIMEOUT_SECONDS = 1;

  private Size size = Size.USUAL;
  private boolean isAvailable = true;
  private long askedAt = System.nanoTime() - FRESH_NANOS;

  /**
   * Returns whether a table can be drawn: input and output are a terminal that supports it, and the
   * user has not switched it off.
   */
  static boolean isLive(Map<String, String> environment) {
    boolean wanted = environment.getOrDefault("NO_COLOR", "").isEmpty();
    boolean able = !"dumb".equals(environment.get("TERM"));
    return wanted && able && isTerminal();
  }

  @SuppressWarnings("SystemConsoleNull") // on Java 25 it is null without a terminal
  private static boolean isTerminal() {
    java.io.Console console = System.console();
    return console != null && console.isTerminal();
  }

  /** Returns the size of the terminal, which may be up to two seconds old. */
  Size size() {
    if (isAvailable && System.nanoTime() - askedAt >= FRESH_NANOS) {
      size = ask();
      askedAt = System.nanoTime();
    }
    return size;
  }

  /** Asks the program {@code stty}, which every Unix has. */
  private Size ask() {
    try {
      Process stty =
          new ProcessBuilder("stty", "size")
              .redirectInput(new File("/dev/tty"))
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      String answer =
          new String(stty.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).strip();
      if (stty.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS) && answer.matches("\\d{1,4} \\d{1,4}")) {
        int blank = answer.indexOf(' ');
        return new Size(
            Integer.parseInt(answer.substring(blank + 1)),
            Integer.parseInt(answer.substring(0, blank)));
      }
    } catch (IOException e) {
      isAvailable = false; // there is no terminal or no such program
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return size;
  }
}
