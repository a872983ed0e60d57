package io.gossip.spring.loadbalancer.calls;

import org.jspecify.annotations.Nullable;

/**
 * The calls of this application to one version of a service. Each attempt is a call.
 *
 * @param version {@code null} for the instances that announce none
 * @param lane {@code null} for the usual instances
 */
public record VersionCalls(
    @Nullable String version, @Nullable String lane, Figures total, Figures lastMinute) {

  /**
   * The calls that have ended in some time.
   *
   * @param meanMillis the mean time until the headers of an answer; {@code null} without answers
   * @param maxMillis the longest of these times
   */
  public record Figures(
      long calls, long failures, @Nullable Double meanMillis, @Nullable Double maxMillis) {

    /** Those of a time without calls. */
    public static final Figures NONE = new Figures(0, 0, null, null);
  }
}
