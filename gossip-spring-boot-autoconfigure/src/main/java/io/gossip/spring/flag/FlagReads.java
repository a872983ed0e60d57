package io.gossip.spring.flag;

import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** The types in which an application has asked for its flags. Thread-safe. */
public final class FlagReads {

  private static final int MOST_FLAGS = 20_000;

  private final Map<ConfigurationPropertyName, Set<FlagKind>> kinds = new ConcurrentHashMap<>();

  /** The kind of the first read that could not use the value. */
  private final Map<ConfigurationPropertyName, FlagKind> failed = new ConcurrentHashMap<>();

  /** Whether any evaluation of a switch has had a targeting key. */
  private final Map<ConfigurationPropertyName, Boolean> hasKey = new ConcurrentHashMap<>();

  FlagReads() {}

  /** Returns the kinds as which a flag has been read in a context. It creates no bean. */
  public static Set<FlagKind> kindsOf(
      ConfigurationPropertyName flag, ConfigurableListableBeanFactory beans) {
    Set<FlagKind> found = EnumSet.noneOf(FlagKind.class);
    in(beans).forEach(reads -> found.addAll(reads.kinds.getOrDefault(flag, Set.of())));
    return found;
  }

  /** Returns whether a flag has been asked for in a context, by itself or as a part of another. */
  public static boolean include(
      ConfigurationPropertyName flag, ConfigurableListableBeanFactory beans) {
    return in(beans)
            .anyMatch(reads -> reads.kinds.containsKey(flag) || reads.failed.containsKey(flag))
        || IntStream.range(2, flag.getNumberOfElements())
            .mapToObj(length -> kindsOf(flag.chop(length), beans))
            .anyMatch(whole -> whole.contains(FlagKind.OBJECT) || whole.contains(FlagKind.LIST));
  }

  /** Returns why all callers so far would get their defaults with a value; {@code null} if not. */
  public static @Nullable String whyUnusable(
      ConfigurationPropertyName flag, String value, ConfigurableListableBeanFactory beans) {
    return in(beans)
        .flatMap(reads -> Stream.ofNullable(reads.whyUnusable(flag, value)))
        .findFirst()
        .orElse(null);
  }

  private @Nullable String whyUnusable(ConfigurationPropertyName flag, String value) {
    FlagKind asked = failed.get(flag);
    if (asked != null && !asked.accepts(value) && !kinds.containsKey(flag)) {
      return "callers of the flag get their defaults: set " + asked.need();
    }
    Percentage share = Percentage.parse(value.strip());
    return share != null && share.splits() && !hasKey.getOrDefault(flag, true)
        ? "the flag has been read only without a targeting key, so callers get their defaults: set on or off, or pass a key in the code"
        : null;
  }

  private static Stream<FlagReads> in(ConfigurableListableBeanFactory beans) {
    return Stream.of(beans.getBeanNamesForType(GossipFlagProvider.class, false, false))
        .flatMap(name ->
            beans.getSingleton(name) instanceof GossipFlagProvider provider
                ? Stream.of(provider.reads)
                : Stream.empty());
  }

  void noteTargetingKey(ConfigurationPropertyName flag, boolean isGiven) {
    Boolean known = hasKey.get(flag);
    if (known == null ? hasKey.size() < MOST_FLAGS : isGiven && !known) {
      hasKey.merge(flag, isGiven, Boolean::logicalOr);
    }
  }

  void note(ConfigurationPropertyName flag, FlagKind kind, @Nullable String value) {
    // A read that fails with the present value loses nothing by the next one.
    if (!kinds.getOrDefault(flag, Set.of()).contains(kind)
        && kinds.size() < MOST_FLAGS
        && (value == null || kind.accepts(value))) {
      kinds.computeIfAbsent(flag, any -> new CopyOnWriteArraySet<>()).add(kind);
    } else if (!kinds.containsKey(flag) && failed.size() < MOST_FLAGS) {
      failed.putIfAbsent(flag, kind);
    }
  }
}
