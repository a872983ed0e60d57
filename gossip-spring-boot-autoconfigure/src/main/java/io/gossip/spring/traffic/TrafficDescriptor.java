package io.gossip.spring.traffic;

import io.gossip.spring.loadbalancer.calls.FailedCall;
import io.gossip.spring.loadbalancer.calls.VersionCalls;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The shares of one service, and what this application has seen of its calls.
 *
 * @param shares the percent of each version that has one
 * @param failedCalls the last ones, the newest first
 */
public record TrafficDescriptor(
    String service,
    Map<String, Integer> shares,
    List<Version> versions,
    List<FailedCall> failedCalls)
    implements OperationResponseBody {

  /**
   * A version that has instances, a share, or calls. The figures are this application's.
   *
   * @param version {@code null} for the instances that announce none
   * @param lane {@code null} for the usual instances
   * @param percent {@code null} if it has no share
   * @param instances those that can be called
   */
  public record Version(
      @Nullable String version,
      @Nullable String lane,
      @Nullable Integer percent,
      int instances,
      long calls,
      long failures,
      @Nullable Double meanMillis,
      VersionCalls.Figures lastMinute) {}
}
