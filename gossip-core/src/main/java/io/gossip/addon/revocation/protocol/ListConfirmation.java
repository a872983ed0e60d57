package io.gossip.addon.revocation.protocol;

import io.gossip.membership.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The entry of a table with which an authority says that the other values are its whole list. So
 * members notice entries that are kept from them.
 *
 * @param revision rises with each change of the list
 * @param millis when the authority has said so, since 1970
 * @param hash SHA-256 of the other keys and values in order, each followed by a line feed
 */
public record ListConfirmation(long revision, long millis, String hash) {
  /** The key of this entry. */
  public static final String KEY = "list";

  private static final Pattern VALUE = Pattern.compile("(\\d{1,18}) (\\d{1,18}) (\\w+).*");

  /** Returns the confirmation among the values of a table; {@code null} if there is none. */
  public static @Nullable ListConfirmation in(Map<String, String> values) {
    Matcher parts = VALUE.matcher(values.getOrDefault(KEY, ""));
    return parts.matches()
        ? new ListConfirmation(
            Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2)), parts.group(3))
        : null;
  }

  /** Returns a new confirmation of these values. */
  public static ListConfirmation of(Map<String, String> values, long millis) {
    ListConfirmation last = in(values);
    String hash = hash(values);
    return new ListConfirmation(
        last == null ? 1 : last.revision + (last.hash.equals(hash) ? 0 : 1), millis, hash);
  }

  /** Returns whether these values are exactly the confirmed ones. */
  public boolean confirms(Map<String, String> values) {
    return hash.equals(hash(values));
  }

  /** Returns the value of this entry. */
  public String value() {
    return revision + " " + millis + " " + hash;
  }

  private static String hash(Map<String, String> values) {
    StringBuilder text = new StringBuilder();
    new TreeMap<>(values)
        .forEach((key, value) -> {
          if (!key.equals(KEY)) {
            text.append(key).append('\n').append(value).append('\n');
          }
        });
    return HexFormat.of().formatHex(Sha256.of(text.toString().getBytes(StandardCharsets.UTF_8)));
  }
}
