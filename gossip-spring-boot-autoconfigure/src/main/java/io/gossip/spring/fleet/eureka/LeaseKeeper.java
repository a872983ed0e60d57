package io.gossip.spring.fleet.eureka;

import io.gossip.GossipNode;
import io.gossip.Subscription;
import io.gossip.membership.Member;
import io.gossip.membership.OneLine;
import io.gossip.registry.Lease;
import io.gossip.spring.service.OutsideRegistration;
import io.gossip.spring.service.ServiceRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes the node a keeper of leases while its port is open. Thread-safe. */
final class LeaseKeeper {

  /** An overdue instance is looked for once in each of its leases. */
  private static final Duration WARNING_LASTS = Duration.ofMinutes(2);

  private static final Logger log = LoggerFactory.getLogger(LeaseKeeper.class);

  private final GossipNode node;
  private @Nullable Subscription keeping;
  private volatile Instant keptOverdueUntil = Instant.MIN;
  private volatile String keptOverdue = "";

  LeaseKeeper(GossipNode node) {
    this.node = node;
  }

  /** Begins or ends to keep leases, because a revocation can change whether the node may. */
  synchronized void check() {
    if (node.leases().whyReadOnly().isPresent()) {
      stop();
    } else if (keeping == null) {
      begin();
    } else if (!node.leases().all().isEmpty()) {
      node.members().members().forEach(this::removeOwnRegistration);
    }
  }

  synchronized void stop() {
    if (keeping != null) {
      keeping.close();
      keeping = null;
    }
  }

  synchronized @Nullable String whyReadOnly() {
    return node.leases()
        .whyReadOnly()
        .or(() ->
            Optional.ofNullable(
                keeping == null
                    ? "the state of this node is full: remove some gossip.instance.metadata"
                    : null))
        .map(why -> "The Eureka port takes no registrations, because " + why)
        .orElse(null);
  }

  /** Returns the key of an instance that stays only because its port is open. */
  @Nullable String latelyKeptOverdue() {
    return Instant.now().isBefore(keptOverdueUntil) ? keptOverdue : null;
  }

  /**
   * A member's Eureka client may register before the member announces its service. That lease would
   * outlive the member.
   */
  private void removeOwnRegistration(Member member) {
    String id = ServiceRecord.registeredId(member);
    String service = id == null ? null : ServiceRecord.serviceId(member);
    if (id == null || service == null) {
      return;
    }
    try {
      node.leases()
          .find(OutsideRegistration.key(service, id))
          .filter(lease -> OutsideRegistration.of(lease).isAtAddressOf(member))
          .ifPresent(lease -> node.leases().remove(lease.key()));
    } catch (IllegalStateException e) {
      log.debug("This node has just lost the right to write", e);
    }
  }

  private void begin() {
    try {
      keeping = node.leases().keep(this::findAlive);
    } catch (IllegalArgumentException | IllegalStateException e) {
      log.debug("This node cannot keep leases yet", e);
    }
  }

  private List<Lease> findAlive(List<Lease> overdue) {
    List<Lease> alive = OverdueInstances.alive(overdue, node);
    if (!alive.isEmpty()) {
      keptOverdue = OneLine.of(alive.get(0).key());
      keptOverdueUntil = Instant.now().plus(WARNING_LASTS);
    }
    return alive;
  }
}
