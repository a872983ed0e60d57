package io.gossip.spring.settings;

import io.gossip.spring.settings.binding.LogLevels;
import io.gossip.spring.settings.binding.SettingKeys;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** Tells other spellings of a key from other keys that Spring Boot would take for the same. */
final class Spellings {
  private Spellings() {}

  /**
   * Returns why a key cannot exist beside one with an equal name; {@code null} if both mean the
   * same.
   */
  static @Nullable String whyConfused(String key, String other) {
    Set<Integer> own = wordStarts(key, false);
    Set<Integer> others = wordStarts(other, false);
    boolean isSame =
        wordStarts(key, true).equals(wordStarts(other, true))
            && (own.containsAll(others) || others.containsAll(own));
    return isSame
        ? null
        : key
            + " would replace "
            + other
            + ", because Spring Boot ignores hyphens: put both keys of a map into brackets, as in prices[sku-1]";
  }

  /**
   * Returns why a key cannot exist beside one that is equal {@link #withDots}, as {@code a[b.c]}
   * beside {@code a.b.c}; {@code null} if it can.
   */
  static @Nullable String whyDoubled(String key, @Nullable String other) {
    return other == null || SettingKeys.parse(key).equals(SettingKeys.parse(other))
        ? null
        : key + " is the same entry of a map as the setting " + other + ": use that spelling";
  }

  /** Returns why a level cannot be stored under the key of another; {@code null} if it can. */
  static @Nullable String whyOtherLogger(String key, String held) {
    ConfigurationPropertyName name = SettingKeys.parse(key);
    if (!LogLevels.LEVELS.isAncestorOf(name)) {
      return null;
    }
    String logger = LogLevels.loggerOf(name);
    return logger.equals(LogLevels.loggerOf(SettingKeys.parse(held)))
        ? null
        : key
            + " is another logger than "
            + held
            + ", but the same key to Spring Boot: delete that setting first, or write logging.level["
            + logger
            + "]";
  }

  /** Returns a key without its brackets. */
  static String withDots(String key) {
    return key.replace('[', '.').replace("]", "");
  }

  /** Returns the number of letters and digits before each word. */
  private static Set<Integer> wordStarts(String key, boolean isOnlyInNumbers) {
    Set<Integer> starts = new HashSet<>();
    int count = 0;
    char last = ' ';
    for (int i = 0; i < key.length(); i++) {
      char next = key.charAt(i);
      if (Character.isLetterOrDigit(next)) {
        boolean isStart = i > 0 && !Character.isLetterOrDigit(key.charAt(i - 1));
        if (isStart && (!isOnlyInNumbers || (Character.isDigit(last) && Character.isDigit(next)))) {
          starts.add(count);
        }
        last = next;
        count++;
      }
    }
    return starts;
  }
}
