package io.gossip.spring.settings;

import io.gossip.setting.Setting;
import io.gossip.spring.batch.Background;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * Follows the signed writes of this member until all others have decided. Members without the
 * private key cannot record their last good value, so the writer does. Thread-safe.
 */
final class RefusalWatch {

  private static final int WAVES = 10;
  private static final Duration PAUSE = Duration.ofMillis(500);

  private record Watched(
      Setting write, @Nullable Setting previous, OutcomeQuery query, long deadline) {}

  final Background thread = new Background("gossip-settings-refusals");

  private final SettingsService service;
  private final Map<String, Watched> byKey = new ConcurrentHashMap<>();

  RefusalWatch(SettingsService service) {
    this.service = service;
  }

  /** Watches a write in place of earlier ones of its key. */
  void add(Setting write, @Nullable Setting previous) {
    if (!LastGoodValues.isRecord(write.key())
        && StringUtils.hasText(service.properties.authority())) {
      long patience =
          service.properties.waveInterval().multipliedBy(WAVES).plusMinutes(1).toNanos();
      byKey.put(
          write.key(),
          new Watched(
              write,
              previous,
              new OutcomeQuery(service, write.key(), null),
              System.nanoTime() + patience));
      thread.once(this::askAll, Duration.ZERO);
    }
  }

  /** Handles the answer that a member has refused a write. */
  void refused(Setting write) {
    Watched watched = byKey.get(write.key());
    if (watched != null && watched.write.equals(write) && byKey.remove(write.key(), watched)) {
      service.binding.accepted.lastGood.keepForOthers(service.table, write.key(), watched.previous);
    }
  }

  private void askAll() {
    byKey
        .values()
        .removeIf(
            each ->
                !thread.isRunning() || each.deadline - System.nanoTime() < 0 || isDecided(each));
    if (!byKey.isEmpty()) {
      thread.once(this::askAll, PAUSE);
    }
  }

  private static boolean isDecided(Watched watched) {
    SettingOutcome outcome = watched.query.ask(watched.write.value(), OutcomeQuery.ROUND);
    // A member that needs a restart for one bean may still refuse the value in another.
    return outcome.waiting().isEmpty()
        && outcome.needRestart().isEmpty()
        && outcome.notAnswered().isEmpty();
  }
}
