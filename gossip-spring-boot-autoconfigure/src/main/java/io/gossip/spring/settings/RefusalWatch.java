package io.gossip.spring.settings;

import io.gossip.GossipNode;
import io.gossip.setting.Setting;
import io.gossip.spring.support.tasks.Background;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * Follows the signed writes of this member until all others have decided. Members without the
 * private key cannot record their last good value, so the writer does. Thread-safe.
 */
final class RefusalWatch {

  private static final int WAVES = 10;
  private static final int MOST_ASKED_AGAIN = 16;
  private static final Duration PAUSE = Duration.ofMillis(500);

  private record Watched(
      Setting write, @Nullable Setting previous, OutcomeQuery query, long deadline) {}

  final Background thread = new Background("gossip-settings-refusals");

  private final SettingsService service;
  private final Map<String, Watched> byKey = new ConcurrentHashMap<>();
  private final Map<Setting, Set<String>> refusers = new ConcurrentHashMap<>();

  RefusalWatch(SettingsService service) {
    this.service = service;
  }

  /** Watches a write in place of earlier ones of its key. */
  void add(Setting write, @Nullable Setting previous) {
    if (!LastGoodValues.isRecord(write.key())
        && StringUtils.hasText(service.properties.authority())) {
      refusers.keySet().removeIf(earlier -> earlier.key().equals(write.key()));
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

  /** Handles the answer that members have refused a write. */
  void refused(Setting write, Set<String> members) {
    Watched watched = byKey.get(write.key());
    if (watched != null && watched.write.equals(write) && byKey.remove(write.key(), watched)) {
      refusers.put(write, members);
      service
          .binding()
          .accepted
          .lastGood
          .keepForOthers(service.table, write.key(), watched.previous);
    }
  }

  private void askAll() {
    boolean hasEnded =
        byKey
            .values()
            .removeIf(each ->
                !thread.isRunning() || each.deadline - System.nanoTime() < 0 || isDecided(each));
    if (hasEnded) {
      askAboutRefused();
    }
    if (!byKey.isEmpty()) {
      thread.once(this::askAll, PAUSE);
    }
  }

  /** A write may have allowed a value that was refused before it, and may need that value. */
  private void askAboutRefused() {
    LastGoodValues records = service.binding().accepted.lastGood;
    refusers.keySet().retainAll(Set.copyOf(service.table.entries()));
    records.withOtherRecords().stream()
        .filter(refusers::containsKey)
        .sorted(Comparator.comparingLong(Setting::stamp).reversed())
        .limit(MOST_ASKED_AGAIN)
        .filter(write -> thread.isRunning() && isAppliedNow(write))
        .forEach(write -> records.noteGoodForOthers(service.table, write));
  }

  /** A refusal does not end because those who gave it have stopped. */
  private boolean isAppliedNow(Setting write) {
    OutcomeQuery query = new OutcomeQuery(service, write.key(), null);
    SettingOutcome outcome = query.ask(write.value(), OutcomeQuery.ROUND);
    GossipNode node = service.node;
    Set<String> before = refusers.getOrDefault(write, Set.of());
    return outcome.complete()
        && node != null
        && node.members().members().stream()
                .filter(member -> before.contains(member.id().value()))
                .count()
            == before.size()
        && write.equals(query.lastWrite());
  }

  private static boolean isDecided(Watched watched) {
    SettingOutcome outcome = watched.query.ask(watched.write.value(), OutcomeQuery.ROUND);
    // A member that needs a restart for one bean may still refuse the value in another.
    return outcome.waiting().isEmpty()
        && outcome.needRestart().isEmpty()
        && outcome.notAnswered().isEmpty();
  }
}
