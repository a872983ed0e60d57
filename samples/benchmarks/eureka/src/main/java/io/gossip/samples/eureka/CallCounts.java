package io.gossip.samples.eureka;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Counts calls and their failures for each part of the move. Thread-safe. */
final class CallCounts {

  /** Callers with the starter, and callers without it. */
  enum Caller {
    WITH,
    WITHOUT
  }

  private static final class Part {
    final String title;
    final int allowed;
    final Map<Caller, Integer> calls = new EnumMap<>(Caller.class);
    final Map<Caller, Integer> failed = new EnumMap<>(Caller.class);
    final Map<String, Integer> why = new TreeMap<>();

    Part(String title, int allowed) {
      this.title = title;
      this.allowed = allowed;
    }

    int failed(Caller caller) {
      return failed.getOrDefault(caller, 0);
    }

    String of(Caller caller) {
      Integer count = calls.get(caller);
      return count == null ? "–" : failed(caller) + " of " + count;
    }
  }

  private final List<Part> parts = new ArrayList<>();

  /**
   * Begins the next part.
   *
   * @param allowed number of failed calls that is allowed for callers with the starter
   */
  synchronized void begin(String title, int allowed) {
    System.out.println("== " + title);
    parts.add(new Part(title, allowed));
  }

  /** Counts the result of a call that a caller reports. Ignores all other lines. */
  synchronized void count(Caller caller, String line) {
    if (parts.isEmpty()) {
      return;
    }
    Part part = parts.get(parts.size() - 1);
    if (line.startsWith("failed")) {
      part.failed.merge(caller, 1, Integer::sum);
      part.why.merge(caller.name().toLowerCase(Locale.ROOT) + line.substring(6), 1, Integer::sum);
    } else if (!line.equals("answered")) {
      return;
    }
    part.calls.merge(caller, 1, Integer::sum);
  }

  synchronized boolean hasFailed(Caller caller) {
    return parts.stream().anyMatch(part -> part.failed(caller) > 0);
  }

  /** Prints all parts. Returns whether no more calls failed than allowed. */
  synchronized boolean print() {
    boolean isWithinLimits = true;
    System.out.printf(
        "%n| failed calls of callers | with the starter | without it |%n|---|---|---|%n");
    for (Part part : parts) {
      System.out.printf(
          "| %s | %s | %s |%n", part.title, part.of(Caller.WITH), part.of(Caller.WITHOUT));
      isWithinLimits &= part.failed(Caller.WITH) <= part.allowed;
    }
    parts.stream()
        .filter(part -> !part.why.isEmpty())
        .forEach(part -> System.out.println(part.title + ": " + part.why));
    return isWithinLimits;
  }
}
