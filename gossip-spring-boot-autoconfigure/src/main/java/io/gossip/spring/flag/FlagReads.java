package io.gossip.spring.flag;

import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** The types in which an application has asked for its flags. Thread-safe. */
public final class FlagReads {

  private static final int MOST_FLAGS = 20_000;

  private final Map<ConfigurationPropertyName, Set<FlagKind>> kinds = new ConcurrentHashMap<>();

  FlagReads() {}

  /** Returns the kinds as which a flag has been read in a context. It creates no bean. */
  public static Set<FlagKind> kindsOf(
      ConfigurationPropertyName flag, ConfigurableListableBeanFactory beans) {
    Set<FlagKind> found = EnumSet.noneOf(FlagKind.class);
    for (String name : beans.getBeanNamesForType(GossipFlagProvider.class, false, false)) {
      if (beans.getSingleton(name) instanceof GossipFlagProvider provider) {
        found.addAll(provider.reads.kinds.getOrDefault(flag, Set.of()));
      }
    }
    return found;
  }

  void note(ConfigurationPropertyName flag, FlagKind kind, @Nullable String value) {
    // A read that fails with the present value loses nothing by the next one.
    if (!kinds.getOrDefault(flag, Set.of()).contains(kind)
        && kinds.size() < MOST_FLAGS
        && (value == null || kind.accepts(value))) {
      kinds.computeIfAbsent(flag, any -> new CopyOnWriteArraySet<>()).add(kind);
    }
  }
}
