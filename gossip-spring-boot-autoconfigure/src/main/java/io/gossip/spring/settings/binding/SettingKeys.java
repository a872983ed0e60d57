package io.gossip.spring.settings.binding;

import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * The properties that may be set from outside. Names are compared as Spring Boot binds them, so
 * {@code shop.maxItems} is {@code shop.max-items}. Immutable.
 */
public final class SettingKeys {

  private static final String PROPERTY = "gossip.settings.keys";
  private static final String ALL_BELOW = ".*";
  private static final int MAX_NAME_LENGTH = 256;

  /** These control the process itself: its code, its endpoints and its cluster. */
  private static final List<String> RESERVED = List.of("gossip", "spring", "management");

  /** Narrower than Spring Boot, which skips the characters that it does not know. */
  private static final Pattern NAME =
      Pattern.compile(
          "\\p{Alnum}[\\w-]*(\\.\\p{Alnum}[\\w-]*|\\[[^\\[\\]{}\\p{C}\\p{Zl}\\p{Zp}]+])*");

  /** Spring would read another property, run an expression, or decrypt a secret. */
  private static final List<String> EVALUATED = List.of("${", "#{", "{cipher}");

  private final List<String> patterns;
  private final List<ConfigurationPropertyName> names = new ArrayList<>();
  private final List<ConfigurationPropertyName> prefixes = new ArrayList<>();

  /**
   * Reads the value of {@code gossip.settings.keys}.
   *
   * @throws InvalidGossipPropertyException if a pattern is malformed or names reserved properties
   */
  public SettingKeys(List<String> patterns) {
    this(PROPERTY, patterns);
  }

  private SettingKeys(String property, List<String> patterns) {
    this.patterns = List.copyOf(patterns);
    for (String pattern : patterns) {
      boolean isPrefix = pattern.endsWith(ALL_BELOW);
      String name =
          isPrefix ? pattern.substring(0, pattern.length() - ALL_BELOW.length()) : pattern;
      if (!isName(name)) {
        throw new InvalidGossipPropertyException(
            property, pattern, "must list names such as shop.limit, or prefixes such as feature.*");
      }
      if (isReserved(name)) {
        throw new InvalidGossipPropertyException(
            property,
            pattern,
            "must not name gossip.*, spring.* or management.*, which control the process");
      }
      (isPrefix ? prefixes : names).add(parse(name));
    }
  }

  /**
   * Reads the value of a property that chooses some of these keys.
   *
   * @throws InvalidGossipPropertyException if a pattern is malformed or chooses none
   */
  public SettingKeys choose(String property, List<String> chosen) {
    for (String pattern : chosen) {
      SettingKeys one = new SettingKeys(property, List.of(pattern));
      if (one.names.stream().noneMatch(this::include)
          && one.prefixes.stream().noneMatch(this::areBelow)) {
        throw new InvalidGossipPropertyException(
            property,
            pattern,
            "must be none, or name keys that " + PROPERTY + " " + patterns + " allows");
      }
    }
    return new SettingKeys(property, chosen);
  }

  /**
   * Returns why a property must not get a value. The sentence never contains the value.
   *
   * @return {@code null} if it may
   */
  public @Nullable String whyRefused(String key, @Nullable String value) {
    if (!isName(key)) {
      return "the name of the property is not valid: write it like shop.max-items or shop.prices[any text],"
          + " without braces and with at most "
          + MAX_NAME_LENGTH
          + " characters";
    }
    if (isReserved(key)) {
      return key
          + " cannot be set from outside, like all of gossip.*, spring.* and management.*: change"
          + " it in the configuration";
    }
    if (!include(parse(key))) {
      return key + " is not in " + PROPERTY + " " + patterns + ": add it there to allow it";
    }
    if (value == null) {
      return key + " has no value: send one, which may be empty";
    }
    for (String mark : EVALUATED) {
      if (value.contains(mark)) {
        return "the value of "
            + key
            + " contains "
            + mark
            + ", which Spring would evaluate: send the plain value";
      }
    }
    return null;
  }

  public boolean isAllowed(String key) {
    return whyRefused(key, "") == null;
  }

  public boolean isEmpty() {
    return patterns.isEmpty();
  }

  /** Returns whether a pattern matches a name. */
  public boolean include(ConfigurationPropertyName name) {
    return names.contains(name) || prefixes.stream().anyMatch(prefix -> prefix.isAncestorOf(name));
  }

  /** Returns the values whose keys a pattern matches. */
  public Map<String, String> select(Map<String, String> values) {
    Map<String, String> selected = new TreeMap<>(isEmpty() ? Map.of() : values);
    selected.keySet().removeIf(key -> !include(parse(key)));
    return selected;
  }

  /** Returns whether a name is allowed, or has allowed ones below it. */
  public boolean concerns(ConfigurationPropertyName name) {
    return include(name) || areBelow(name);
  }

  /** Returns whether a choice of these keys leaves out one that lies below a name. */
  public boolean exceedBelow(ConfigurationPropertyName name, SettingKeys choice) {
    return names.stream().anyMatch(each -> name.isAncestorOf(each) && !choice.include(each))
        || prefixes.stream()
            .anyMatch(each -> name.isAncestorOf(each) && !choice.includeAllBelow(each))
        || (includeAllBelow(name) && !choice.includeAllBelow(name));
  }

  private boolean includeAllBelow(ConfigurationPropertyName name) {
    return prefixes.stream().anyMatch(each -> each.equals(name) || each.isAncestorOf(name));
  }

  private boolean areBelow(ConfigurationPropertyName name) {
    return names.stream().anyMatch(name::isAncestorOf)
        || prefixes.stream()
            .anyMatch(
                each -> each.equals(name) || each.isAncestorOf(name) || name.isAncestorOf(each));
  }

  private static boolean isName(String name) {
    return name.length() <= MAX_NAME_LENGTH && NAME.matcher(name).matches();
  }

  /**
   * Returns whether a name controls the process. That includes names like {@code GOSSIP_KEY}, which
   * placeholders in the configuration refer to.
   */
  private static boolean isReserved(String name) {
    ConfigurationPropertyName parsed = parse(name);
    String first =
        parsed.isEmpty() ? "" : parsed.getElement(0, ConfigurationPropertyName.Form.UNIFORM);
    String lower = name.toLowerCase(Locale.ROOT);
    return RESERVED.stream().anyMatch(word -> first.equals(word) || lower.startsWith(word + "_"));
  }

  /** Returns whether the starter itself keeps something under this key. */
  public static boolean isOfStarter(String key) {
    return key.startsWith("gossip.");
  }

  /** Returns a name that is equal for all spellings of a key. */
  public static ConfigurationPropertyName parse(String name) {
    return ConfigurationPropertyName.adapt(name, '.');
  }
}
