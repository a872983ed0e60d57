package io.gossip.spring.otherregistry.registration;

import io.gossip.spring.GossipProperties;
import io.gossip.spring.lifecycle.LocalService;
import io.gossip.spring.service.ServiceStatus;
import io.gossip.spring.support.tasks.Background;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps calls away from the application while Eureka does: its health check fails, its own code has
 * set a status or shut the client down, or an operator has set one at the server. Thread-safe.
 */
public final class EurekaStatus {

  private static final Logger log = LoggerFactory.getLogger(EurekaStatus.class);

  private static final Duration PAUSE = Duration.ofSeconds(1);

  /**
   * A refresh of Eureka's client shuts it down too, and the next one first fetches the registry.
   */
  private static final Duration REPLACEMENT = Duration.ofSeconds(15);

  private final LocalService service;
  private final GossipProperties.Status properties;
  private final EurekaServerView server;
  private final Background background = new Background("gossip-eureka-status");

  private volatile @Nullable EurekaInstance instance;

  /**
   * Until the application is ready, and while it is withdrawn, Eureka's status tells nothing new.
   */
  private volatile boolean accepting;

  // Only for the background thread.
  private String health = "UP";
  private long checked;
  private @Nullable Long shutDownAt;
  private boolean hasWarned;
  private boolean hasLeftInitialStatus;

  /** Creates it without reading anything. */
  public EurekaStatus(
      LocalService service, GossipProperties.Status properties, EurekaServerView server) {
    this.server = server;
    this.service = service;
    this.properties = properties;
    this.accepting = !properties.readiness();
  }

  /** Follows this instance from now on. */
  void follow(EurekaInstance followed) {
    instance = followed;
    if (service.isOffered() && background.start()) {
      if (!accepting) {
        service.statusElsewhere(ServiceStatus.STARTING, "its status in Eureka is not known yet");
      }
      checked = System.nanoTime() - properties.healthInterval().toNanos();
      background.repeat(() -> read(false), accepting ? Duration.ZERO : PAUSE, PAUSE);
    }
    background.soon(followed::client); // before the next refresh begins
  }

  /** Returns whether Eureka's health check decides. A health group that is set has priority. */
  boolean followsHealth() {
    EurekaInstance followed = instance;
    return followed != null && properties.healthGroup() == null && followed.hasHealthCheck();
  }

  /** Returns the status that the server has now; {@code null} if it has no entry. */
  @Nullable String askServer() {
    EurekaInstance followed = instance;
    EurekaEntry entry = followed == null ? null : followed.askServer();
    return entry == null ? null : entry.status();
  }

  void readiness(boolean accepts) {
    accepting = accepts || !properties.readiness();
    background.soon(() -> read(true));
  }

  void stop() {
    background.stop();
    server.stop();
  }

  /**
   * Reads the status.
   *
   * @param isEarly whether the readiness has changed just now, so that the health may not show it
   */
  private void read(boolean isEarly) {
    EurekaInstance followed = instance;
    if (followed == null || !accepting) {
      return;
    }
    try {
      if (followed.hasLeft()) {
        followShutdown();
        return;
      }
      shutDownAt = null;
      server.update(followed);
      if (server.awaitsFirstAnswer()) {
        return;
      }
      EurekaEntry atServer = server.entry();
      String heldBackAs = atServer == null ? null : atServer.heldBackAs();
      if (atServer != null && atServer.isForcedUpAgainst(followed.ownEntry())) {
        set("UP", "");
      } else if (heldBackAs != null) {
        set(heldBackAs, "at Eureka's server it has the status ");
      } else if (!followed.hasHealthCheck()) {
        String own = ownStatus(followed);
        hasLeftInitialStatus |= !own.equals(followed.initialStatus().name());
        // If an operator sets the instance UP at the server, the client keeps its initial status.
        boolean isReleased =
            atServer != null && atServer.status().equals("UP") && !hasLeftInitialStatus;
        set(isReleased ? "UP" : own, "Eureka's client has the status ");
      } else if (properties.healthGroup() != null) {
        set("UP", "");
      } else if (checkHealth(followed, isEarly)) {
        set(health, "the health check of Eureka's client says ");
      }
    } catch (RuntimeException e) {
      if (background.isRunning()) {
        set("UP", "");
        if (!hasWarned) {
          hasWarned = true;
          log.warn(
              "Could not read this application's status from Eureka's client; it counts as UP", e);
        }
      }
    } finally {
      if (!background.isRunning()) {
        server.stop(); // this task may have started it again during the stop
      }
    }
  }

  private void followShutdown() {
    long now = System.nanoTime();
    if (shutDownAt == null) {
      shutDownAt = now;
      log.info(
          "Eureka's client was shut down. Unless a new one starts within {} s, service {} gets no more calls",
          REPLACEMENT.toSeconds(),
          service.record().serviceId());
    } else if (now - shutDownAt >= REPLACEMENT.toNanos()) {
      set("DOWN", "Eureka's client was shut down, and has the status ");
    }
  }

  /**
   * A client that a refresh has replaced is STARTING for a while, though the application is not.
   */
  private static String ownStatus(EurekaInstance followed) {
    String status = followed.status().name();
    return status.equals("STARTING") ? followed.initialStatus().name() : status;
  }

  /** Runs the health check if it is due. Returns whether its last result counts. */
  private boolean checkHealth(EurekaInstance followed, boolean isEarly) {
    long now = System.nanoTime();
    long interval = properties.healthInterval().toNanos();
    if (isEarly || now - checked >= interval) {
      try {
        health = followed.checkHealth().name();
      } catch (Exception e) {
        health = "DOWN"; // as for Eureka's client, which logs the exception
      }
      checked = isEarly ? now - interval : now;
    }
    return !isEarly || health.equals("UP");
  }

  private void set(String status, String cause) {
    service.statusElsewhere(
        switch (status) {
          case "UP" -> ServiceStatus.UP;
          case "STARTING" -> ServiceStatus.STARTING;
          case "OUT_OF_SERVICE" -> ServiceStatus.OUT_OF_SERVICE;
          default -> ServiceStatus.DOWN;
        },
        cause + status);
  }
}
