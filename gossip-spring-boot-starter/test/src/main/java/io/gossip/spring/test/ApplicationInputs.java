package io.gossip.spring.test;

import io.gossip.GossipNode;
import io.gossip.message.MessageRefusedException;
import io.gossip.setting.SettingRefusedException;
import io.gossip.spring.message.MessageDelivery;
import io.gossip.spring.settings.SettingsService;
import io.gossip.spring.support.beans.PropertyView;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;

/**
 * Gives messages, settings and numbers to the application under test, and waits until it has them.
 * Tests can be faster than the rate limits of a cluster, so it waits for these too.
 */
final class ApplicationInputs {

  private static final long TIMEOUT_NANOS = 30_000_000_000L;
  private static final long POLL_NANOS = 2_000_000;

  /** The error with which a number arrives. */
  private static final double TOLERANCE = 0.004;

  private final GossipNode application;
  private final ApplicationContext context;

  ApplicationInputs(GossipNode application, ApplicationContext context) {
    this.application = application;
    this.context = context;
  }

  void publish(GossipNode publisher, Object message) {
    MessageDelivery delivery = context.getBean(MessageDelivery.class);
    await(() -> publisher.members().find(application.id()).isPresent(), "answer " + publisher.id());
    CompletableFuture<Void> handled = withinRate(() -> delivery.publishThrough(publisher, message));
    try {
      await(handled::isDone, "handle " + message);
    } finally {
      handled.cancel(false);
    }
  }

  void set(String key, String value) {
    SettingsService service = context.getBean(SettingsService.class);
    withinRate(() -> service.settings().set(key, value));
    service.refreshNow();
    String used = PropertyView.of(context.getEnvironment()).resolver().getProperty(key);
    if (used != null && !value.equals(used)) {
      throw new IllegalStateException(
          key
              + " stays '"
              + used
              + "', because properties of the test, system properties and environment variables"
              + " have priority over settings: put its default into application.yml");
    }
  }

  void resetSettings() {
    SettingsService service = context.getBean(SettingsService.class);
    Map<String, @Nullable String> deletions = new TreeMap<>();
    service.settings().values().keySet().forEach(key -> deletions.put(key, null));
    if (!deletions.isEmpty()) {
      withinRate(() -> service.settings().update(deletions));
      service.refreshNow();
    }
  }

  void number(GossipNode owner, String name, double value) {
    owner.numbers().set(name, value);
    await(
        () -> {
          double seen =
              application.numbers().of(name, member -> member.id().equals(owner.id())).max();
          return Double.isFinite(value)
              ? Math.abs(seen - value) <= TOLERANCE * Math.abs(value)
              : Double.isNaN(seen);
        },
        "learn that " + name + " of " + owner.id() + " is " + value);
  }

  private static <T> T withinRate(Supplier<T> write) {
    long begin = System.nanoTime();
    while (true) {
      try {
        return write.get();
      } catch (MessageRefusedException e) {
        if (e.reason() != MessageRefusedException.Reason.TOO_MANY || !pause(begin)) {
          throw e;
        }
      } catch (SettingRefusedException e) {
        if (e.reason() != SettingRefusedException.Reason.TOO_MANY || !pause(begin)) {
          throw e;
        }
      }
    }
  }

  private static void await(BooleanSupplier condition, String what) {
    long begin = System.nanoTime();
    while (!condition.getAsBoolean()) {
      if (!pause(begin)) {
        throw new AssertionError("Within 30 s, the application did not " + what);
      }
    }
  }

  /** Returns {@code false} if the time is over. */
  private static boolean pause(long begin) {
    LockSupport.parkNanos(POLL_NANOS);
    if (Thread.currentThread().isInterrupted()) {
      throw new IllegalStateException("The test was interrupted");
    }
    return System.nanoTime() - begin < TIMEOUT_NANOS;
  }
}
