package io.gossip.spring.service;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The shares of the calls to one service that its versions get. The versions without a share get
 * the rest together.
 *
 * @param percents by version, ordered; at most 100 in all
 */
public record Shares(Map<String, Integer> percents) {

  /** Those of a service for which nobody has set any. */
  public static final Shares NONE = new Shares(Map.of());

  /** The group of the versions without a share. */
  public static final String REST = "";

  /** Knows the shares of each service. */
  public interface Source {

    /** Knows of no shares. */
    Source NONE = service -> Shares.NONE;

    /** Returns those of a service, whose name is in lower case; the same object until a change. */
    Shares of(String service);

    /** Runs a task after each change, until the result is closed. */
    default AutoCloseable watch(Runnable task) {
      return () -> {};
    }
  }

  /** Copies the map and orders it. */
  public Shares {
    percents = Collections.unmodifiableMap(new TreeMap<>(percents));
  }

  /** Returns whether no version has a share. */
  public boolean isEmpty() {
    return percents.isEmpty();
  }

  /** Returns the version if it has a share, and otherwise {@link #REST}. */
  public String groupOf(@Nullable String version) {
    return version != null && percents.containsKey(version) ? version : REST;
  }

  /** Returns whether a group has the share 0. */
  boolean isWithdrawn(String group) {
    return percents.getOrDefault(group, 1) == 0;
  }
}
