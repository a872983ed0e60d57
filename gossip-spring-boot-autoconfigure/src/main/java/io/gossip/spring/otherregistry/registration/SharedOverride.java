package io.gossip.spring.otherregistry.registration;

import io.gossip.spring.lifecycle.LocalService;
import io.gossip.spring.support.tasks.Background;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A status that an operator has set both in another registry and in the cluster. It ends when that
 * registry has the opposite, because an operator can also undo it there. Thread-safe.
 */
final class SharedOverride {

  private static final String THROUGH = "its endpoint serviceregistry";
  private static final Duration SOON = Duration.ofSeconds(1);
  private static final Duration PAUSE = Duration.ofSeconds(5);
  private static final Logger log = LoggerFactory.getLogger(SharedOverride.class);

  private final LocalService service;
  private final Supplier<@Nullable String> statusThere;
  private final Background background = new Background("gossip-registry-status");
  private @Nullable Watch watch;

  /**
   * Starts no thread yet.
   *
   * @param statusThere asks the other registry; it gives {@code null} if that tells nothing now
   */
  SharedOverride(LocalService service, Supplier<@Nullable String> statusThere) {
    this.service = service;
    this.statusThere = statusThere;
  }

  /** Sets the status in the cluster, after it was sent to the other registry. */
  synchronized void set(String status) {
    service.override(status, THROUGH);
    watch = service.isOverriddenThrough(THROUGH) ? new Watch(status) : null;
    background.stopAfterCurrentTask();
    start();
  }

  /** Asks the other registry from now on, if there is a status to compare. */
  synchronized void start() {
    if (watch != null && background.start()) {
      background.repeat(watch::check, Duration.ZERO, PAUSE);
      background.after(watch::check, SOON); // a registry may take a moment to show it
    }
  }

  void stop() {
    background.stop();
  }

  /** The comparison for one status that was set. */
  private final class Watch {
    private final String status;

    /** A registry that does not know this status never shows it, and so cannot end it. */
    private boolean wasShown;

    /** One answer is not enough: an entry that is registered again gets its status a bit later. */
    private boolean differed;

    private Watch(String status) {
      this.status = status;
    }

    private void check() {
      String there;
      try {
        there = service.isOverriddenThrough(THROUGH) ? statusThere.get() : null;
      } catch (RuntimeException e) {
        log.debug("The other registry does not answer; the status {} stays", status, e);
        there = null;
      }
      synchronized (SharedOverride.this) {
        if (equals(watch)) {
          compare(there);
        }
      }
    }

    private void compare(@Nullable String there) {
      boolean isKnown = there != null && LocalService.isStatus(there);
      boolean differs = isKnown && "UP".equalsIgnoreCase(there) != "UP".equalsIgnoreCase(status);
      if (isKnown && !differs && !wasShown) {
        wasShown = true;
        log.debug("The other registry has the status {} too", there);
      }
      if (wasShown && differs && differed && service.cancelOverrideThrough(THROUGH)) {
        log.info(
            "The other registry now has the status {}, so {} from the endpoint serviceregistry ends",
            there,
            status);
      }
      differed = differs;
      if (!service.isOverriddenThrough(THROUGH)) {
        watch = null;
        background.stopAfterCurrentTask();
      }
    }
  }
}
