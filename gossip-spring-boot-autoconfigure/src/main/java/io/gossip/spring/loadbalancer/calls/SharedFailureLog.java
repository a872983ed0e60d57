package io.gossip.spring.loadbalancer.calls;

import io.gossip.membership.OneLine;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs once that most instances of a service fail, and again only after a calm minute. */
final class SharedFailureLog {

  private static final Logger log = LoggerFactory.getLogger(SharedFailureLog.class);

  private static final long CALM_NANOS = Duration.ofMinutes(1).toNanos();

  private @Nullable Long seenAt;

  void mostFail(long now, String service, String error) {
    if (seenAt == null || now - seenAt > CALM_NANOS) {
      log.atWarn()
          .addKeyValue("gossip.service", service)
          .log(
              "Calls to {} fail at most of its instances, so none of them is avoided: {}. Look"
                  + " for a cause that they share, such as their host, the network or a database,"
                  + " or in this application. If"
                  + " each has a fault of its own, set gossip.status.health-group in that service,"
                  + " so that unhealthy instances get no calls",
              OneLine.of(service),
              OneLine.of(error));
    }
    seenAt = now;
  }
}
