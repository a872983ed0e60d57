package io.gossip.spring.settings;

import io.gossip.Settings;
import io.gossip.setting.Setting;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The wait of a starting application for the settings of its cluster. */
final class StartWait {
  /** The members of a restarted seed find it within this time. */
  private static final Duration LONGEST_ALONE = Duration.ofSeconds(8);

  private static final Duration STALLED = Duration.ofSeconds(2);
  private static final int MOST_EXTENSIONS = 30;
  private static final Logger log = LoggerFactory.getLogger(SettingsService.class);

  private StartWait() {}

  /** Waits until the settings are here or the time is over, and longer while they are arriving. */
  static void await(Settings table, Duration timeout, BooleanSupplier hasOthers) {
    List<Setting> held = table.entries();
    long begun = System.nanoTime();
    CompletableFuture<Void> possible = table.fetch().toCompletableFuture();
    CompletableFuture<Void> fetched = table.fetchFromMember().toCompletableFuture();
    if (timeout.isZero()) {
      return;
    }
    await(possible, timeout);
    await(
        fetched,
        Collections.min(List.of(timeout, LONGEST_ALONE)).minusNanos(System.nanoTime() - begun));
    if (hasOthers.getAsBoolean()) {
      await(fetched, STALLED); // it may have joined just now
    }
    for (int i = 0;
        i < MOST_EXTENSIONS && !fetched.isDone() && !table.entries().equals(held);
        i++) {
      held = table.entries();
      await(fetched, STALLED);
    }
    if (!possible.isDone() || (!fetched.isDone() && hasOthers.getAsBoolean())) {
      log.warn(
          "No member has sent its settings within {} ms; the application starts with its own, and gets the others later. To wait longer, raise gossip.settings.startup-timeout",
          timeout.toMillis());
    } else if (!fetched.isDone()) {
      log.info(
          "This member is alone, and starts without the settings of other members. It gets them as soon as one joins");
    }
  }

  private static void await(CompletableFuture<Void> future, Duration time) {
    try {
      future.get(time.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      log.trace("The settings are not yet here", e);
    }
  }
}
