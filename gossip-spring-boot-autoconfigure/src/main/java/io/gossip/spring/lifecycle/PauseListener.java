package io.gossip.spring.lifecycle;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.context.restart.PauseHandler;

/**
 * Takes the service out of service between {@code /actuator/pause} and {@code /actuator/resume}.
 */
public final class PauseListener implements PauseHandler {

  private static final Logger log = LoggerFactory.getLogger(PauseListener.class);

  private final LocalService service;
  private final boolean canResume;

  /**
   * Creates the listener.
   *
   * @param version that of spring-cloud-context, if it is known
   */
  public PauseListener(LocalService service, @Nullable String version) {
    this.service = service;
    this.canResume = version == null || !version.matches("5\\.0\\.[0-3]");
  }

  @Override
  public void pause() {
    if (canResume) {
      service.pause();
    } else {
      log.warn(
          "The service is still called after /actuator/pause, because /actuator/resume has no"
              + " effect before spring-cloud-context 5.0.4. Upgrade Spring Cloud, or post the status"
              + " OUT_OF_SERVICE to /actuator/gossip");
    }
  }

  @Override
  public void resume() {
    service.resume();
  }
}
