package io.gossip.samples.chaos;

import java.time.Instant;
import java.util.List;

/**
 * The lines with which a process reports to the one that started it. A line consists of words, and
 * the first word is its kind. Times are microseconds since 1970, because all processes are on one
 * machine.
 */
final class Line {

  /** {@code ready TIME}: the instance accepts traffic. */
  static final String READY = "#ready";

  /** {@code rotation TIME ID…}: the instances that would be called now. */
  static final String ROTATION = "#rotation";

  /** {@code call DUE TOOK ID}: a call was answered, by this instance. */
  static final String CALL = "#call";

  /** {@code failed DUE TOOK WHY}: a call failed. */
  static final String FAILED = "#failed";

  private Line() {}

  static void report(String kind, Object... words) {
    StringBuilder line = new StringBuilder(kind);
    for (Object word : words) {
      line.append(' ').append(word);
    }
    System.out.println(line);
  }

  static List<String> words(String line) {
    return List.of(line.split(" ", -1));
  }

  static long now() {
    Instant now = Instant.now();
    return now.getEpochSecond() * 1_000_000 + now.getNano() / 1_000;
  }
}
