package io.gossip.addon.numbers.protocol;

import io.gossip.membership.Member;
import io.gossip.wire.Limits;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The names of a member's numbers. They are part of its state, so that packets need only the
 * values.
 */
public final class NumberNames {
  /** The key in the state. Its value lists the names with commas; new ones are only appended. */
  public static final String KEY = "gossip.numbers";

  private static final Pattern NAME = Pattern.compile("[\\w.-]{1,32}");

  private NumberNames() {}

  /** Returns whether a number may have this name. */
  public static boolean isValid(String name) {
    return NAME.matcher(name).matches();
  }

  /** Returns the names that a member announces, which need not be valid. */
  public static List<String> of(Member member) {
    String names = member.state().get(KEY);
    return names == null ? List.of() : List.of(names.split(",", Limits.NUMBERS));
  }
}
