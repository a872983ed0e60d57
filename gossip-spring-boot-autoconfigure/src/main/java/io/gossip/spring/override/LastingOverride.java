package io.gossip.spring.override;

import io.gossip.GossipNode;
import io.gossip.Settings;
import io.gossip.Subscription;
import io.gossip.membership.Sha256;
import io.gossip.setting.Setting;
import io.gossip.setting.SettingRefusedException;
import io.gossip.setting.SettingsListener;
import io.gossip.spring.lifecycle.GossipLeaveLifecycle;
import io.gossip.spring.lifecycle.LocalService;
import io.gossip.spring.service.ServiceRecord;
import io.gossip.spring.service.ServiceStatus;
import io.gossip.spring.service.StatusCause;
import io.gossip.spring.support.tasks.BackgroundLifecycle;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps an operator's {@code OUT_OF_SERVICE} or {@code DOWN} for the next process with the same
 * instance id. {@code UP} is not kept, because it would give calls to a process that still starts.
 *
 * <p>The status is an entry in the table of settings, which outlives each member. The instance
 * writes it again each hour, so its stamp shows how long the instance has been gone. Thread-safe.
 */
public final class LastingOverride extends BackgroundLifecycle {

  /** How long an instance may be gone and keep its status, besides one {@link #RENEWAL}. */
  static final Duration KEPT = Duration.ofDays(7);

  private static final Duration RENEWAL = Duration.ofHours(1);
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(2);
  private static final String PREFIX = "gossip.status.";
  private static final String KEPT_SINCE = ", before this start";
  private static final Logger log = LoggerFactory.getLogger(LastingOverride.class);

  private final GossipNode node;
  private final Settings table;
  private final LocalService service;
  private final InstantSource clock;
  private @Nullable Subscription subscription;

  // Guarded by the service, so that the entry follows the statuses in their order.

  /** Whether this process has got a status, so that no older entry counts any more. */
  private boolean isDecided;

  /** The status and how it was set, with a space between them. */
  private @Nullable String entry;

  /** Creates it for an instance whose id is not generated. */
  public LastingOverride(GossipNode node, LocalService service, InstantSource clock) {
    super("gossip-status");
    this.node = node;
    this.table = node.settings();
    this.service = service;
    this.clock = clock;
    service.onOverride(this::overridden);
  }

  /** Comes when the running members have found a seed that restarts, and before it is ready. */
  @Override
  public int getPhase() {
    return GossipLeaveLifecycle.PHASE + 1;
  }

  @Override
  protected void begin() {
    if (service.isOffered() && table.whyClosed().isEmpty()) {
      subscription = table.subscribe(new Restoring());
      await(node.members().members().size() > 1 ? table.fetchFromMember() : table.fetch());
      renew(); // if the context starts again
      restore();
      removeExpired();
    }
  }

  @Override
  public void stop() {
    super.stop();
    if (subscription != null) {
      subscription.close();
    }
  }

  private static void await(CompletionStage<Void> fetch) {
    try {
      fetch.toCompletableFuture().get(LONGEST_WAIT.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      log.debug("A status from before the start takes effect when it arrives", e);
    }
  }

  private void restore() {
    synchronized (service) {
      Setting kept = isDecided ? null : find(key());
      String value = kept == null ? null : kept.value();
      String[] parts = Objects.requireNonNullElse(value, "").split(" ", 2);
      if (parts.length == 2 && (parts[0].equals("OUT_OF_SERVICE") || parts[0].equals("DOWN"))) {
        log.warn(
            "This instance gets no calls, because an operator has set {} for it before this start."
                + " To end that, post the status CANCEL_OVERRIDE to the endpoint gossipinstances",
            parts[0]);
        String through = StatusCause.plain(parts[1].replace(KEPT_SINCE, "") + KEPT_SINCE);
        service.restoreOverride(parts[0], through);
      }
    }
  }

  private @Nullable Setting find(String key) {
    return table.entries().stream()
        .filter(each -> each.key().equals(key) && !hasExpired(each))
        .findFirst()
        .orElse(null);
  }

  private void overridden(@Nullable ServiceStatus status, String through, boolean isLasting) {
    if (status == null || (status == ServiceStatus.UP && isLasting)) {
      isDecided = true;
      if (entry != null || find(key()) != null) {
        entry = null;
        write(key(), null);
      }
    } else if (isLasting) {
      isDecided = true;
      entry = status + " " + through;
      renew();
    }
  }

  private void renew() {
    synchronized (service) {
      if (entry != null) {
        write(key(), entry);
        background.once(this::renew, RENEWAL);
      }
    }
  }

  private void removeExpired() {
    for (Setting each : table.entries()) {
      if (each.key().startsWith(PREFIX)
          && each.value() != null
          && hasExpired(each)
          && table.whyReadOnly().isEmpty()) {
        write(each.key(), null);
      }
    }
  }

  private boolean hasExpired(Setting write) {
    return clock.millis() - write.stamp() > KEPT.plus(RENEWAL).toMillis();
  }

  private void write(String key, @Nullable String value) {
    try {
      table.update(Collections.singletonMap(key, value));
    } catch (SettingRefusedException e) {
      log.warn("The status of this instance ends with its process: {}", e.getMessage());
    }
  }

  /** An id may be longer than a key, and may have any character. */
  private String key() {
    ServiceRecord own = service.record();
    String name = own.serviceId().toLowerCase(Locale.ROOT) + "/" + own.instanceId();
    return PREFIX
        + HexFormat.of().formatHex(Sha256.of(name.getBytes(StandardCharsets.UTF_8)), 0, 16);
  }

  private final class Restoring implements SettingsListener {

    @Override
    public void onChange() {
      restore();
    }

    @Override
    public boolean appliesSettings() {
      return false;
    }
  }
}
