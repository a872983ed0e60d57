package io.gossip.spring.actuate;

import io.gossip.spring.actuate.history.EventHistory;
import io.gossip.spring.actuate.history.RecordedTransition;
import io.gossip.spring.transition.Transition;
import io.gossip.spring.transition.TransitionType;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Selects the recorded transitions that a request asks for.
 *
 * @param types only transitions of these kinds
 * @param member only those of the member with this id; {@code null} for any
 * @param service only those of members that offer this service; {@code null} for any
 * @param zone only those in this zone, "" for members without a zone; {@code null} for any
 * @param since only those from this time on; {@code null} for any time
 * @param after only those with a greater number
 * @param limit greatest number of transitions
 */
record EventQuery(
    Set<TransitionType> types,
    @Nullable String member,
    @Nullable String service,
    @Nullable String zone,
    @Nullable Instant since,
    long after,
    int limit) {

  /** Number of transitions that are returned if the request gives no limit. */
  static final int DEFAULT_LIMIT = 100;

  /** Greatest number of characters of an invalid value that the message repeats. */
  private static final int MAX_QUOTED = 40;

  boolean selects(RecordedTransition recorded) {
    Transition transition = recorded.transition();
    return types.contains(transition.type())
        && recorded.sequence() > after
        && (since == null || !recorded.at().isBefore(since))
        && (member == null || member.equals(transition.member()))
        && (service == null || service.equalsIgnoreCase(transition.service()))
        && (zone == null || zone.equals(transition.zone()));
  }

  /**
   * Returns the kinds that a text names, separated by commas; all kinds without a text.
   *
   * @throws IllegalArgumentException if it names an unknown kind
   */
  static Set<TransitionType> types(@Nullable String text) {
    if (text == null || text.isBlank()) {
      return EnumSet.allOf(TransitionType.class);
    }
    Set<TransitionType> types = EnumSet.noneOf(TransitionType.class);
    for (String name : text.split(",", TransitionType.values().length + 1)) {
      types.add(type(name));
    }
    return types;
  }

  private static TransitionType type(String name) {
    try {
      return TransitionType.valueOf(name.strip().toUpperCase(Locale.ROOT).replace('-', '_'));
    } catch (IllegalArgumentException e) {
      throw invalidFilter("type", "be one of " + Arrays.toString(TransitionType.values()), name, e);
    }
  }

  /**
   * Returns the time that a text gives, either as such or as a duration before now; {@code null}
   * without a text.
   *
   * @throws IllegalArgumentException if the text is neither
   */
  static @Nullable Instant since(@Nullable String text, Instant now) {
    if (text == null || text.isBlank()) {
      return null;
    }
    String given = text.strip();
    try {
      return given.startsWith("P") || given.startsWith("p")
          ? now.minus(Duration.parse(given))
          : Instant.parse(given);
    } catch (DateTimeException | ArithmeticException e) {
      String rule = "be a time such as 2026-01-31T12:00:00Z, or a duration before now such as PT5M";
      throw invalidFilter("since", rule, given, e);
    }
  }

  /**
   * Returns the number that a text gives; 0 without a text.
   *
   * @throws IllegalArgumentException if it is not a number, or is negative
   */
  static long after(@Nullable String text) {
    return number("after", text, 0, Long.MAX_VALUE);
  }

  /**
   * Returns the greatest number of transitions to return.
   *
   * @throws IllegalArgumentException if the text is not a number, or is negative
   */
  static int limit(@Nullable String text) {
    return (int)
        Math.min(
            EventHistory.MAX_CAPACITY, number("limit", text, DEFAULT_LIMIT, Integer.MAX_VALUE));
  }

  private static long number(String filter, @Nullable String text, long otherwise, long max) {
    if (text == null || text.isBlank()) {
      return otherwise;
    }
    String rule = "be a number from 0 to " + max;
    long number;
    try {
      number = Long.parseLong(text.strip());
    } catch (NumberFormatException e) {
      throw invalidFilter(filter, rule, text, e);
    }
    if (number < 0 || number > max) {
      throw invalidFilter(filter, rule, text, null);
    }
    return number;
  }

  /**
   * Returns the exception for an invalid filter. Its message repeats the beginning of the value.
   */
  static IllegalArgumentException invalidFilter(
      String filter, String rule, String given, @Nullable Exception cause) {
    String quoted = given.length() <= MAX_QUOTED ? given : given.substring(0, MAX_QUOTED) + "…";
    return new IllegalArgumentException(
        filter + " must " + rule + ", but was '" + quoted + "'", cause);
  }
}
