package io.gossip;

import io.gossip.internal.run.NodeDriver;
import io.gossip.internal.run.RunSettings;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The node's own state as it was last set. It is kept across runs, and the current run is told each
 * change.
 */
final class OwnState {

  private Map<String, String> current;
  private @Nullable NodeDriver running;

  OwnState(Map<String, String> initial) {
    current = checked(new TreeMap<>(initial));
  }

  /** Returns the state: unmodifiable, ordered by key. */
  synchronized Map<String, String> current() {
    return current;
  }

  /** Sets and removes keys. Changes nothing if the new state would exceed a limit. */
  synchronized void change(Map<String, @Nullable String> changes) {
    Map<String, @Nullable String> copy = Collections.unmodifiableMap(new TreeMap<>(changes));
    Map<String, String> next = new TreeMap<>(current);
    copy.forEach((key, value) -> {
      if (value == null) {
        next.remove(key);
      } else {
        next.put(key, value);
      }
    });
    Map<String, String> valid = checked(next);
    if (running != null) {
      // First: on a full heap it throws, and nothing has changed.
      running.update(copy);
    }
    current = valid;
  }

  /**
   * Connects a new run that was started with {@code initial}, and tells it what has changed since.
   */
  @SuppressWarnings("ReferenceEquality") // each change creates a new map
  synchronized void attach(NodeDriver started, Map<String, String> initial) {
    running = started;
    if (current == initial) {
      return;
    }
    Map<String, @Nullable String> changes = new TreeMap<>(current);
    for (String key : initial.keySet()) {
      if (!current.containsKey(key)) {
        changes.put(key, null);
      }
    }
    started.update(changes);
  }

  /** Disconnects the run that has ended. */
  synchronized void detach() {
    running = null;
  }

  private static Map<String, String> checked(Map<String, String> ordered) {
    RunSettings.checkState(ordered);
    return Collections.unmodifiableMap(ordered);
  }
}
