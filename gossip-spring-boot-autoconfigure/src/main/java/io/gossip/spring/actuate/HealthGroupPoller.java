package io.gossip.spring.actuate;

import io.gossip.spring.lifecycle.LocalService;
import io.gossip.spring.service.ServiceStatus;
import io.gossip.spring.support.tasks.BackgroundLifecycle;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.health.actuate.endpoint.CompositeHealthDescriptor;
import org.springframework.boot.health.actuate.endpoint.HealthDescriptor;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.contributor.Status;

/**
 * Reads a health group at intervals, and sets the status of the application's service to its
 * result. A brief failure changes nothing, because the instance would lose all its sessions.
 */
public final class HealthGroupPoller extends BackgroundLifecycle {

  private static final Logger log = LoggerFactory.getLogger(HealthGroupPoller.class);

  /** The longest pause after a failed check. A failure counts when it has lasted two pauses. */
  private static final Duration PAUSE_IN_DOUBT = Duration.ofSeconds(2);

  private final HealthEndpoint endpoint;
  private final LocalService service;
  private final String group;
  private final Duration interval;
  private final Duration pauseInDoubt;
  private volatile boolean isUp;
  private volatile @Nullable Long failingSince;

  /** Reads nothing before it is started. */
  public HealthGroupPoller(
      HealthEndpoint endpoint, LocalService service, String group, Duration interval) {
    super("gossip-health");
    this.endpoint = endpoint;
    this.service = service;
    this.group = group;
    this.interval = interval;
    pauseInDoubt = interval.compareTo(PAUSE_IN_DOUBT) < 0 ? interval : PAUSE_IN_DOUBT;
  }

  @Override
  protected void begin() {
    isUp = false;
    failingSince = null;
    background.repeat(this::poll, Duration.ZERO, interval);
  }

  private void poll() {
    long began = System.nanoTime();
    try {
      HealthDescriptor health = endpoint.healthForPath(group);
      if (health == null) {
        throw new IllegalStateException("there is no health group '" + group + "'");
      }
      report(began, status(health), cause(health));
    } catch (OutOfMemoryError e) {
      throw e; // says nothing about the group; the next poll reads it
    } catch (Throwable e) { // indicators are code of the application
      report(began, ServiceStatus.DOWN, "its health group " + group + " cannot be read");
      if (!isUp) {
        log.warn(
            "Health group {} cannot be read, so the service of this application is DOWN: check"
                + " gossip.status.health-group",
            group,
            e);
      }
    }
  }

  private void report(long began, ServiceStatus status, String cause) {
    Long earlier = failingSince;
    long since = earlier == null ? began : earlier;
    if (isUp
        && status == ServiceStatus.DOWN
        && System.nanoTime() - since < 2 * pauseInDoubt.toNanos()) {
      failingSince = since;
      if (pauseInDoubt.compareTo(interval) < 0) {
        background.after(this::poll, pauseInDoubt);
      }
      return;
    }
    failingSince = null;
    isUp = status == ServiceStatus.UP;
    service.health(status, cause);
  }

  private String cause(HealthDescriptor health) {
    Map<String, HealthDescriptor> parts =
        health instanceof CompositeHealthDescriptor composite ? composite.getComponents() : null;
    List<String> failing =
        parts == null
            ? List.of()
            : parts.entrySet().stream()
                .filter(part -> status(part.getValue()) != ServiceStatus.UP)
                .map(Map.Entry::getKey)
                .toList();
    return "set by its health group "
        + group
        + (failing.isEmpty() ? "" : ", in which " + String.join(" and ", failing) + " failed");
  }

  private static ServiceStatus status(HealthDescriptor health) {
    Status status = health.getStatus();
    if (Status.DOWN.equals(status)) {
      return ServiceStatus.DOWN;
    }
    return Status.OUT_OF_SERVICE.equals(status) ? ServiceStatus.OUT_OF_SERVICE : ServiceStatus.UP;
  }
}
