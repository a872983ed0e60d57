package io.gossip.spring.service;

import io.gossip.membership.Member;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** The reason why a service is not UP, which its member announces together with the status. */
public final class StatusCause {
  /** The key in the state of the member. */
  public static final String KEY = "service.cause";

  private static final String BY_OPERATOR = "set by an operator through ";
  private static final int MAX_LENGTH = 200;

  private StatusCause() {}

  /** Returns the reason that a member announces; {@code null} if it announces none. */
  public static @Nullable String of(Member member) {
    String cause = member.state().get(KEY);
    return cause == null ? null : plain(cause);
  }

  /** Returns the cause of a status that an operator sets now, in this way. */
  public static String byOperator(String through) {
    return BY_OPERATOR + through + " at " + Instant.now().truncatedTo(ChronoUnit.SECONDS);
  }

  /** Returns whether an operator has set the status of a member. */
  public static boolean isByOperator(Member member) {
    return member.state().getOrDefault(KEY, "").startsWith(BY_OPERATOR);
  }

  /** Returns the beginning of a text from elsewhere, as one line. */
  public static String plain(String text) {
    return text.substring(0, Math.min(text.length(), MAX_LENGTH)).replaceAll("[\\p{C}\\v]", " ");
  }
}
