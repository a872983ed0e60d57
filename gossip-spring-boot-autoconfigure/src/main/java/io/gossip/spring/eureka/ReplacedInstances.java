package io.gossip.spring.eureka;

import io.gossip.Leases;
import io.gossip.membership.OneLine;
import io.gossip.registry.Lease;
import io.gossip.spring.service.OutsideDirectory;
import io.gossip.spring.service.SharedAddresses;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes each instance that has sent no heartbeat since another service appeared at its address.
 * Not thread-safe.
 */
final class ReplacedInstances {

  private static final Logger log = LoggerFactory.getLogger(ReplacedInstances.class);

  private final Leases leases;
  private final Map<Lease, Long> silentSeconds = new HashMap<>();
  private SharedAddresses.Questions open = SharedAddresses.Questions.NONE;

  ReplacedInstances(Leases leases) {
    this.leases = leases;
  }

  /** Counts a second, so that a pause of this process does not count. */
  void tick(OutsideDirectory registered) {
    open = SharedAddresses.Questions.of(registered);
    silentSeconds.keySet().retainAll(open.doubted().keySet());
    open.doubted()
        .forEach(
            (lease, patience) -> {
              if (silentSeconds.merge(lease, 1L, Long::sum) == patience.toSeconds()) {
                remove(lease.key());
              }
            });
  }

  /** Returns whether a heartbeat should give a lease the {@link SharedAddresses#MARK}. */
  boolean needsMark(String key) {
    return open.unmarked().contains(key);
  }

  private void remove(String key) {
    try {
      leases.remove(key);
      log.info(
          "Removing {}: it sends no heartbeat, and another service has its address",
          OneLine.of(key));
    } catch (IllegalStateException e) {
      log.debug("This node may not write", e);
    }
  }
}
