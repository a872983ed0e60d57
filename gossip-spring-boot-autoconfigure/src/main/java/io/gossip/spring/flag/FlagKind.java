package io.gossip.spring.flag;

import java.util.regex.Pattern;

/** The kinds of flags, each with the values that it accepts. */
public enum FlagKind {
  SWITCH("true, false, on, off or a percentage from 0% to 100%"),
  INTEGER("a whole number of 32 bits"),
  LONG("a whole number of 64 bits"),
  NUMBER("a number"),
  TEXT("a text"),
  LIST("a list; for a single element, configure the flag as []"),
  OBJECT("an object, with a key for each of its fields");

  private static final Pattern LEADING_ZERO = Pattern.compile("0\\d.*");

  private final String need;

  FlagKind(String need) {
    this.need = need;
  }

  /** Returns the kind of a flag that has this value. A code such as 007 is a text. */
  public static FlagKind of(String value) {
    if (SWITCH.accepts(value)) {
      return SWITCH;
    }
    return NUMBER.accepts(value) && !LEADING_ZERO.matcher(value).matches() ? NUMBER : TEXT;
  }

  /** Returns the kind that a field of an object has with this value, if it is not configured. */
  public static FlagKind ofField(String value) {
    return FlagValues.staysText(value) ? TEXT : of(value);
  }

  /** Returns whether a flag of this kind can have a value. */
  public boolean accepts(String value) {
    return switch (this) {
      case SWITCH -> FlagValues.toBoolean(value) != null || Percentage.parse(value.strip()) != null;
      case INTEGER -> FlagValues.toInteger(value) != null;
      case LONG -> FlagValues.toLong(value) != null;
      case NUMBER -> FlagValues.toDouble(value) != null;
      case TEXT -> true;
      case LIST -> value.isEmpty() || value.contains(",");
      case OBJECT -> value.strip().equals("{}");
    };
  }

  /** Returns the values that it accepts, in words. */
  public String need() {
    return need;
  }
}
