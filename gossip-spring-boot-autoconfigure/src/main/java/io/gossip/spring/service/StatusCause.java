package io.gossip.spring.service;

import io.gossip.membership.Member;
import org.jspecify.annotations.Nullable;

/** The reason why a service is not UP, which its member announces together with the status. */
public final class StatusCause {
  /** The key in the state of the member. */
  public static final String KEY = "service.cause";

  private static final int MAX_LENGTH = 200;

  private StatusCause() {}

  /** Returns the reason that a member announces; {@code null} if it announces none. */
  public static @Nullable String of(Member member) {
    String cause = member.state().get(KEY);
    return cause == null ? null : plain(cause);
  }

  /** Returns the beginning of a text from elsewhere, as one line. */
  public static String plain(String text) {
    return text.substring(0, Math.min(text.length(), MAX_LENGTH)).replaceAll("[\\p{C}\\v]", " ");
  }
}
