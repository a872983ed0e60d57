package io.gossip.registry;

import java.time.Duration;
import java.util.Map;

/**
 * The description of a process that is no member. Immutable, and the same object until it changes.
 */
public interface Lease {
  /** Returns the key, which is unique in the cluster. */
  String key();

  /** Returns a new map of what was registered. */
  Map<String, String> fields();

  /** Returns a new map of what an operator has added; empty if nothing. */
  Map<String, String> note();

  /** Returns how long it lasts without a renewal. */
  Duration duration();

  /**
   * Returns when the fields were written, in milliseconds since 1970 by the clock of the writer.
   */
  long writtenAt();
}
