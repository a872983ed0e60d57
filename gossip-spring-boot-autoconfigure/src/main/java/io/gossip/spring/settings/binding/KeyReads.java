package io.gossip.spring.settings.binding;

import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** The names that one reader has looked up in the environment. Thread-safe. */
public final class KeyReads {
  private static final int MOST_NAMES = 20_000;
  private static final KeyReads IGNORED = new KeyReads();
  private static final ThreadLocal<KeyReads> READER = new ThreadLocal<>();

  private final Set<ConfigurationPropertyName> names = ConcurrentHashMap.newKeySet();

  private volatile boolean hasOthers;

  public KeyReads() {}

  /** Runs work of the starter that goes through all keys, which is no use of them. */
  public static void ignoring(Runnable work) {
    ignoredIn(() -> {
      work.run();
      return true;
    });
  }

  /** Like {@link #ignoring}, with a result. */
  public static <T> T ignoredIn(Supplier<T> work) {
    KeyReads outer = IGNORED.enter();
    try {
      return work.get();
    } finally {
      leave(outer);
    }
  }

  /** Notes a look-up for the reader of this thread, or else for the given one. */
  public static void note(ConfigurationPropertyName name, KeyReads otherwise) {
    KeyReads reader = Objects.requireNonNullElse(READER.get(), otherwise);
    if (reader != IGNORED && !reader.names.contains(name)) {
      reader.names.add(reader.names.size() < MOST_NAMES ? name : ConfigurationPropertyName.EMPTY);
    }
  }

  /** Notes that the reader of this thread has looked up a property that is no setting. */
  public static void noteOther() {
    KeyReads reader = READER.get();
    if (reader != null && reader != IGNORED) {
      reader.hasOthers = true;
    }
  }

  /** Returns whether the reader has looked up no property at all. */
  public boolean isEmpty() {
    return names.isEmpty() && !hasOthers;
  }

  /** Returns whether noting this name would add it. */
  public boolean lack(ConfigurationPropertyName name) {
    return !names.contains(name) && names.size() < MOST_NAMES;
  }

  public static boolean hasReader() {
    return READER.get() != null;
  }

  /** Makes this the reader of the current thread, and returns the argument for {@link #leave}. */
  public @Nullable KeyReads enter() {
    KeyReads outer = READER.get();
    READER.set(this);
    return outer;
  }

  public static void leave(@Nullable KeyReads outer) {
    if (outer == null) {
      READER.remove();
    } else {
      READER.set(outer);
    }
  }

  /**
   * Returns whether the property was read, by itself or as a part of a map, a list or an object.
   *
   * @param leastElements the length of the shortest name that counts
   */
  public boolean include(ConfigurationPropertyName property, int leastElements) {
    return IntStream.rangeClosed(leastElements, property.getNumberOfElements())
        .anyMatch(size -> names.contains(property.chop(size)));
  }
}
