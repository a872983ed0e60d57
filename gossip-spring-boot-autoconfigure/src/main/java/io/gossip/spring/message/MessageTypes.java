package io.gossip.spring.message;

import io.gossip.spring.diagnostics.InvalidClusterMessageException;
import io.gossip.wire.Limits;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/**
 * The records of an application by the names of their messages. Thread-safe.
 *
 * <p>Scanning packages takes time. So it is part of the start only if a listener names a message;
 * otherwise it waits for the first message that a listener could want.
 */
final class MessageTypes {

  /** The beginning of the names that the starter uses itself. */
  static final String RESERVED = "gossip.";

  private final Map<String, Class<?>> byName = new ConcurrentHashMap<>();

  // Changed under the lock of this
  private final Queue<TypeSearch> unscanned = new ConcurrentLinkedQueue<>();
  private final Set<Class<?>> scanned = new CopyOnWriteArraySet<>();

  synchronized void add(TypeSearch search) {
    if (!search.listenedTo().isEmpty()) {
      search.listenedTo().forEach(this::register);
      search.scan().forEach(this::register);
    } else if (search.hasPackages()) {
      unscanned.add(search);
    }
  }

  /** Checks and remembers a type, and returns the name of its message. */
  String register(Class<?> type) {
    String name = checkedName(type);
    Class<?> other = byName.putIfAbsent(name, type);
    if (other != null && other != type) {
      throw duplicate(name, other, type);
    }
    return name;
  }

  synchronized @Nullable Class<?> find(String name) {
    Class<?> known = byName.get(name);
    if (known != null) {
      return known;
    }
    scan();
    List<Class<?>> found = scanned.stream().filter(type -> nameOf(type).equals(name)).toList();
    if (found.size() > 1) {
      throw duplicate(name, found.get(0), found.get(1));
    }
    found.forEach(this::register);
    return byName.get(name);
  }

  synchronized void scan() {
    while (!unscanned.isEmpty()) {
      try {
        scanned.addAll(unscanned.element().scan());
      } finally {
        unscanned.remove();
      }
    }
  }

  /**
   * Returns whether a record implements the interface, or a scan could find one. It takes no lock.
   */
  boolean mayHaveRecordOf(Class<?> type) {
    return !unscanned.isEmpty()
        || Stream.concat(byName.values().stream(), scanned.stream())
            .anyMatch(type::isAssignableFrom);
  }

  private static String checkedName(Class<?> type) {
    String name = nameOf(type);
    if (!type.isRecord() || type.getTypeParameters().length > 0) {
      throw new InvalidClusterMessageException(
          type.getName() + " cannot be a @ClusterMessage",
          "Make it a record without type parameters");
    }
    if (!Limits.isMessageName(name) || name.startsWith(RESERVED)) {
      throw new InvalidClusterMessageException(
          type.getName() + " has the invalid name @ClusterMessage(\"" + name + "\")",
          "Choose 1 to 128 bytes without control characters that do not begin with \"gossip.\"");
    }
    if (!ClassUtils.isPresent(
        "tools.jackson.databind.json.JsonMapper", MessageTypes.class.getClassLoader())) {
      throw new InvalidClusterMessageException(
          type.getName() + " is a @ClusterMessage, but Jackson 3 is not on the class path",
          "Add the dependency tools.jackson.core:jackson-databind");
    }
    return name;
  }

  private static String nameOf(Class<?> type) {
    ClusterMessage annotation = type.getAnnotation(ClusterMessage.class);
    if (annotation == null) {
      throw new InvalidClusterMessageException(
          type.getName() + " is not a message", "Publish a record that has @ClusterMessage");
    }
    return annotation.value();
  }

  private static InvalidClusterMessageException duplicate(
      String name, Class<?> one, Class<?> other) {
    return new InvalidClusterMessageException(
        one.getName() + " and " + other.getName() + " both have @ClusterMessage(\"" + name + "\")",
        "Give one of them another name, or use one record in both places");
  }
}
