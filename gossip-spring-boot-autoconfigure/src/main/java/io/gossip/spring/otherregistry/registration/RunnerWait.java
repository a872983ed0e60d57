package io.gossip.spring.otherregistry.registration;

import io.gossip.spring.lifecycle.LocalService;
import io.gossip.spring.support.tasks.Background;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the wait for runners while another registry lists the application. Those registries do not
 * wait at all, so an application whose runner never returns has worked with them. Thread-safe.
 */
public final class RunnerWait {

  /** Callers need about this long to find a new instance in Eureka, so a warm-up had this time. */
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private static final Logger log = LoggerFactory.getLogger(RunnerWait.class);

  private final LocalService service;
  private final RegistrySettings settings;
  private final EurekaStatus eurekaStatus;
  private final Background timer = new Background("gossip-runner-wait");

  /** Creates the wait without beginning it. */
  public RunnerWait(LocalService service, RegistrySettings settings, EurekaStatus eurekaStatus) {
    this.service = service;
    this.settings = settings;
    this.eurekaStatus = eurekaStatus;
  }

  /** Begins the wait, because another registry lists the application now. */
  synchronized void begin() {
    boolean isLimited = !settings.isSet("gossip.status.readiness");
    if (isLimited && service.awaitsReadiness() && timer.start()) {
      timer.after(this::giveUp, LIMIT);
    }
  }

  /** Ends the wait, because the readiness is known or the application closes. */
  synchronized void end() {
    timer.stopAfterCurrentTask();
  }

  private synchronized void giveUp() {
    if (timer.isRunning() && service.assumeReadiness()) {
      eurekaStatus.readiness(true);
      log.warn(
          "The application is not ready after {} s, as when a CommandLineRunner or"
              + " ApplicationRunner has not returned. Service {} no longer waits for that, because"
              + " its other registry does not. Without that registry it would get no calls: let the"
              + " runner return, or set gossip.status.readiness=false. Set it to true to wait",
          LIMIT.toSeconds(),
          service.record().serviceId());
    }
    end();
  }
}
