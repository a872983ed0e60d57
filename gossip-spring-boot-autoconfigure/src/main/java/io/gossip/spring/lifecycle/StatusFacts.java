package io.gossip.spring.lifecycle;

import io.gossip.spring.service.ServiceStatus;
import io.gossip.spring.service.StatusCause;
import org.jspecify.annotations.Nullable;

/**
 * What decides the status of the application's service. {@code LEAVING} has priority over a
 * refusal, that over an operator's status, and that over readiness, health and the status in
 * another registry. Written and guarded by {@link LocalService}.
 */
final class StatusFacts {

  private final boolean followsReadiness;

  boolean serving;
  boolean leaving;
  boolean awaitsContainer;
  @Nullable Boolean accepting;
  @Nullable ServiceStatus health;
  @Nullable ServiceStatus override;
  @Nullable String refusal;
  String healthCause = "";
  String overrideCause = "";
  boolean isLate;
  ServiceStatus elsewhere = ServiceStatus.UP;
  String elsewhereCause = "";

  StatusFacts(boolean followsReadiness) {
    this.followsReadiness = followsReadiness;
  }

  boolean hasStarted() {
    return serving && (!followsReadiness || accepting != null);
  }

  ServiceStatus status(ServiceStatus initial) {
    if (leaving) {
      return ServiceStatus.LEAVING;
    }
    if (refusal != null) {
      return ServiceStatus.OUT_OF_SERVICE;
    }
    if (override != null) {
      return override;
    }
    if (!hasStarted() || awaitsContainer) {
      return initial;
    }
    if (followsReadiness && Boolean.FALSE.equals(accepting)) {
      return ServiceStatus.OUT_OF_SERVICE;
    }
    return health == null || elsewhere != ServiceStatus.UP ? elsewhere : health;
  }

  /** Returns why a status other than UP holds; {@code null} in an ordinary start or stop. */
  @Nullable String cause(boolean isStarting) {
    if (leaving) {
      return null;
    }
    if (refusal != null) {
      return StatusCause.plain(refusal);
    }
    if (override != null) {
      return overrideCause;
    }
    if (isStarting) {
      return isLate ? whatTheStartAwaits() : null;
    }
    return followsReadiness && Boolean.FALSE.equals(accepting)
        ? "the application has set its readiness state to REFUSING_TRAFFIC"
        : StatusCause.plain(elsewhere == ServiceStatus.UP ? healthCause : elsewhereCause);
  }

  private String whatTheStartAwaits() {
    if (hasStarted()) {
      return "the servlet container has not finished its start";
    }
    return serving
        ? "a CommandLineRunner or ApplicationRunner has not returned"
        : "a Lifecycle bean has not finished its start";
  }
}
