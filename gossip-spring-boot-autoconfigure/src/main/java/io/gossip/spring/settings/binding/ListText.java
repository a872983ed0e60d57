package io.gossip.spring.settings.binding;

import java.util.regex.Pattern;

/** Finds a list that is written as in JSON. Its brackets would become parts of its elements. */
public final class ListText {

  /** What to write instead. */
  public static final String NEED =
      "a list without brackets and quotes, such as a,b, or an empty text for an empty list";

  /** Has no element, quoted ones, or a word before a comma. */
  private static final Pattern JSON =
      Pattern.compile(
          "\\[\\s*+(|[\"'].*[\"']\\s*|[^\\[\\],]*[\\w/*]\\s*+,[^\\[\\]]++)]", Pattern.DOTALL);

  private ListText() {}

  /**
   * Returns whether a value looks so. One word in brackets, such as {@code [::1]} or {@code
   * [INFO]}, may be meant so.
   */
  public static boolean hasBrackets(String value) {
    return JSON.matcher(value.strip()).matches();
  }
}
