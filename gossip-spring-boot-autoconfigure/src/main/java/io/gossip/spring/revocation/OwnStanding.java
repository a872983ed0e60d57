package io.gossip.spring.revocation;

import io.gossip.GossipNode;
import io.gossip.revocation.Revocation;
import io.gossip.revocation.RevocationList;
import io.gossip.spring.lifecycle.ServiceAnnouncement;
import io.gossip.spring.service.RevocationChange;
import io.gossip.spring.service.RevocationText;
import io.gossip.spring.support.tasks.Debouncer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides from the list whether this instance may serve, and logs what changes. Thread-safe. */
final class OwnStanding {

  private static final int MAX_LINES = 10;
  private static final Logger log = LoggerFactory.getLogger(OwnStanding.class);

  private final GossipNode node;
  private final GossipRevocationProperties properties;
  private final ServiceAnnouncement announcement;
  private final Debouncer otherRegistries;
  private List<Revocation> logged = List.of();
  private boolean wasStale;
  private volatile @Nullable String refusal;

  OwnStanding(
      GossipNode node, GossipRevocationProperties properties, ServiceAnnouncement announcement) {
    this.node = node;
    this.properties = properties;
    this.announcement = announcement;
    this.otherRegistries =
        new Debouncer(
            "gossip-revocation-registries",
            Duration.ZERO,
            Duration.ZERO,
            announcement::updateOtherRegistries);
  }

  synchronized void update() {
    RevocationList list = node.revocations().list();
    boolean isStale = isStale(list);
    String cause = list.find(node.members().self()).map(RevocationText::sentence).orElse(null);
    if (cause == null && isStale) {
      cause = whyStaleListRefuses(list);
    }
    logEntries(list.entries());
    logStaleness(list, isStale);
    if (!Objects.equals(cause, refusal)) {
      refuse(cause);
    }
  }

  @Nullable String refusal() {
    return refusal;
  }

  boolean isStale(RevocationList list) {
    Instant oldest = Instant.now().minus(properties.staleAfter());
    return list.confirmedAt().filter(oldest::isBefore).isEmpty();
  }

  /** Returns {@code null} if the instance serves with this list although it is stale. */
  @Nullable String whyStaleListRefuses(RevocationList list) {
    return switch (properties.whenStale()) {
      case REFUSE -> "its revocation list is stale (gossip.revocation.when-stale=refuse)";
      case SERVE ->
          list.confirmedAt().isPresent()
              ? null
              : "no revocation list has arrived yet (an issuer that is a member needs"
                  + " gossip.revocation.when-stale=serve-without-list)";
      case SERVE_WITHOUT_LIST -> null;
    };
  }

  private void refuse(@Nullable String cause) {
    if (cause == null) {
      log.info("This instance no longer refuses traffic because of revocations");
    } else if (refusal == null) {
      log.warn("This instance refuses traffic, because {}", cause);
    }
    refusal = cause;
    announcement.refuse(cause);
    otherRegistries.trigger();
  }

  private void logEntries(List<Revocation> entries) {
    if (entries.equals(logged)) {
      return;
    }
    RevocationChange change = RevocationChange.between(logged, entries);
    logged = entries;
    List<String> lines = new ArrayList<>();
    change.added().forEach(entry -> lines.add(RevocationText.sentence(entry)));
    change
        .removed()
        .forEach(entry -> lines.add(RevocationText.subject(entry) + " is no longer revoked"));
    lines.stream().limit(MAX_LINES).forEach(line -> log.info("The {}", line));
    if (lines.size() > MAX_LINES) {
      log.info("Besides, {} more revocations have begun or ended", lines.size() - MAX_LINES);
    }
  }

  private void logStaleness(RevocationList list, boolean isStale) {
    if (isStale && !wasStale) {
      log.warn(
          "The revocation list is stale: it was {}. Check the RevocationSource or the member with"
              + " the private key of gossip.revocation.authority, and the clocks",
          list.confirmedAt().map(time -> "last confirmed at " + time).orElse("never confirmed"));
    } else if (wasStale && !isStale) {
      log.info("The revocation list is up to date");
    }
    wasStale = isStale;
  }
}
