package io.gossip.spring.settings.binding;

import java.util.Locale;
import java.util.regex.Pattern;

/** The names of getters. */
public final class Getters {

  /** Finds the verb with which such a name begins. */
  public static final Pattern VERB = Pattern.compile("^(get|is)(?=\\p{Lu})");

  private Getters() {}

  /** Returns the name of the property of a getter or a field, in lower case. */
  public static String propertyOf(String member) {
    return VERB.matcher(member).replaceFirst("").toLowerCase(Locale.ROOT);
  }
}
