package io.gossip.spring.actuate;

import io.gossip.spring.loadbalancer.calls.VersionCalls;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One service as this application sees it. Its figures leave out the instances in lanes.
 *
 * @param instances all of them, without those whose member has left
 * @param callable those of them that this application would call
 * @param notCalled the others by the kind of reason, or by their status if that is not UP
 * @param failing members whose calls fail or hang, and that are not in quarantine
 * @param manyCallsFail whether a twentieth of the calls, and at least five, have failed in the last
 *     minute
 * @param left instances whose member has left, and is not forgotten yet
 * @param lastDeparture when the last of its members left or was declared dead
 * @param lastDeath when the last of its members was declared dead
 * @param versions at most {@value #MAX_NAMES}, first those with a share
 * @param lanes the number of instances in each lane, for at most {@value #MAX_NAMES}
 * @param lastMinute the calls of this application
 */
public record ServiceSummary(
    String name,
    Condition condition,
    int instances,
    int callable,
    Map<String, Integer> notCalled,
    int failing,
    boolean manyCallsFail,
    int left,
    @Nullable Instant lastDeparture,
    @Nullable Instant lastDeath,
    List<Version> versions,
    Map<String, Integer> lanes,
    VersionCalls.Figures lastMinute) {

  static final int MAX_NAMES = 20;

  /** How a service is doing, the worst first. */
  public enum Condition {
    /** This application has a problem with its calls to the whole service. */
    FAILING,
    /** It has or had instances with a port, and none can be called. */
    UNAVAILABLE,
    /**
     * An instance is dead, DOWN, failing or avoided for a fault, or many calls have failed lately.
     */
    DEGRADED,
    /** Nothing speaks against it. */
    AVAILABLE
  }

  /**
   * A version that has instances or a share.
   *
   * @param version {@code null} for the instances that announce none
   * @param percent {@code null} if it has no share
   */
  public record Version(
      @Nullable String version,
      @Nullable Integer percent,
      int instances,
      int callable,
      VersionCalls.Figures lastMinute) {}
}
