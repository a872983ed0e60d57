package io.gossip.spring.lane;

import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The lane of the request that a thread serves. */
public final class Lane {

  /** The header that names the lane of a request. */
  public static final String HEADER = "Gossip-Lane";

  /** The key of the lane in Reactor's context. */
  public static final String KEY = "gossip.lane";

  /** The rule for names, as the rest of a sentence. */
  public static final String RULE =
      "must have 1 to 63 characters: letters of ASCII, digits, dots, hyphens or underscores";

  private static final Pattern NAME = Pattern.compile("[\\w.-]{1,63}");
  private static final ThreadLocal<@Nullable String> OF_THREAD = new ThreadLocal<>();

  private Lane() {}

  /** Returns the lane that a text names, in lower case; {@code null} if it is no valid name. */
  public static @Nullable String named(@Nullable String text) {
    return text != null && NAME.matcher(text).matches() ? text.toLowerCase(Locale.ROOT) : null;
  }

  /** Returns the lane of this thread; {@code null} if it has none. */
  public static @Nullable String current() {
    return OF_THREAD.get();
  }

  /** Sets the lane of this thread, and returns the former one. The caller must restore that. */
  public static @Nullable String swap(@Nullable String lane) {
    String former = OF_THREAD.get();
    OF_THREAD.set(lane);
    return former;
  }
}
