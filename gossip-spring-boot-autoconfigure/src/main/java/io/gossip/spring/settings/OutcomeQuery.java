package io.gossip.spring.settings;

import io.gossip.GossipNode;
import io.gossip.membership.Member;
import io.gossip.membership.NodeId;
import io.gossip.setting.Setting;
import io.gossip.setting.SettingUse;
import io.gossip.setting.SettingUse.State;
import io.gossip.spring.service.ServiceRecord;
import io.gossip.spring.service.ServiceStatus;
import io.gossip.spring.settings.binding.SettingKeys;
import io.gossip.spring.support.tasks.Timeouts;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** One question about a key to the members of a service or the cluster. It blocks its caller. */
final class OutcomeQuery {
  static final Duration ROUND = Duration.ofSeconds(2);

  private static final Duration LONGEST = Duration.ofMinutes(10);
  private static final long PAUSE_MILLIS = 200;

  private final SettingsService settings;
  private final String key;
  private final @Nullable String service;

  /** The last answer of each process about {@link #asked}. */
  private final Map<Long, SettingUse> known = new HashMap<>();

  private @Nullable Setting asked;

  OutcomeQuery(SettingsService settings, String key, @Nullable String service) {
    this.settings = settings;
    this.key = key;
    this.service = service;
  }

  /** Returns the last write of the key in any spelling. */
  @Nullable Setting lastWrite() {
    ConfigurationPropertyName name = SettingKeys.parse(key);
    return settings.table.entries().stream()
        .filter(entry -> SettingKeys.parse(entry.key()).equals(name))
        .max(
            Comparator.comparing((Setting entry) -> entry.value() != null)
                .thenComparingLong(Setting::stamp))
        .orElse(null);
  }

  /** Asks until all have applied the value, one has refused it, or the time is over. */
  SettingOutcome await(@Nullable String expected, Duration timeout) {
    long deadline = System.nanoTime() + Collections.min(List.of(timeout, LONGEST)).toNanos();
    while (true) {
      Duration left = Duration.ofNanos(deadline - System.nanoTime());
      SettingOutcome outcome = ask(expected, Collections.min(List.of(left, ROUND)));
      if (outcome.complete()
          || !outcome.refused().isEmpty()
          || !settings.isRunning()
          || deadline - System.nanoTime() <= 0) {
        return outcome;
      }
      try {
        Thread.sleep(PAUSE_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return outcome;
      }
    }
  }

  /** Asks once. */
  SettingOutcome ask(@Nullable String expected, Duration timeout) {
    Setting write = lastWrite();
    if (write == null) {
      return SettingOutcome.notAsked(key, null, "this member holds no write of this key");
    }
    if (expected != null && !expected.equals(write.value())) {
      return SettingOutcome.notAsked(
          key, write.value(), "the last write of this key has another value");
    }
    if (!write.equals(asked)) {
      asked = write;
      known.clear();
    }
    GossipNode node = settings.node;
    SettingOutcome outcome =
        SettingOutcome.of(
            write.key(),
            write.value(),
            node == null
                ? Map.of(
                    new NodeId(LocalSettings.WRITER), LocalUse.answer(settings.binding(), write))
                : askMembers(node, write, timeout));
    if (!outcome.refused().isEmpty()) {
      settings.refusalWatch.refused(write, outcome.refused().keySet());
    }
    return outcome;
  }

  /** Such a member may finish its jobs for minutes, and applies no more settings. */
  private static boolean isShuttingDown(Member member) {
    ServiceRecord record = ServiceRecord.read(member);
    return record != null && record.status() == ServiceStatus.LEAVING;
  }

  private Map<NodeId, SettingUse> askMembers(GossipNode node, Setting write, Duration timeout) {
    List<Member> members =
        node.members().members().stream()
            .filter(member ->
                service == null || service.equalsIgnoreCase(ServiceRecord.serviceId(member)))
            .filter(member -> member.id().equals(node.id()) || !isShuttingDown(member))
            .toList();
    List<Member> open =
        members.stream()
            .filter(member -> !member.id().equals(node.id()) && !isDone(member))
            .toList();
    Map<NodeId, SettingUse> answers =
        Timeouts.completeAfter(
                ROUND.plusSeconds(1),
                settings.table.ask(write, open, timeout).toCompletableFuture(),
                Map.<NodeId, SettingUse>of())
            .toCompletableFuture()
            .join();
    Map<NodeId, SettingUse> uses = new HashMap<>();
    for (Member member : members) {
      SettingUse answer =
          member.id().equals(node.id())
              ? LocalUse.answer(settings.binding(), write)
              : answers.getOrDefault(member.id(), SettingUse.of(State.NO_ANSWER));
      uses.put(
          member.id(),
          known.merge(
              member.identity().handle(),
              answer,
              (before, now) -> now.state() == State.NO_ANSWER ? before : now));
    }
    return uses;
  }

  private boolean isDone(Member member) {
    SettingUse use = known.get(member.identity().handle());
    return use != null && (use.state() == State.APPLIED || use.state() == State.UNUSED);
  }
}
