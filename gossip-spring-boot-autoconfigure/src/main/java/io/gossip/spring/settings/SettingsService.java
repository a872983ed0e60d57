package io.gossip.spring.settings;

import io.gossip.GossipNode;
import io.gossip.Settings;
import io.gossip.Subscription;
import io.gossip.membership.NodeId;
import io.gossip.membership.OneLine;
import io.gossip.membership.Problem;
import io.gossip.setting.SettingConflict;
import io.gossip.setting.SettingRefusedException;
import io.gossip.setting.SettingUse;
import io.gossip.setting.SettingsListener;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.gossip.spring.diagnostics.ProblemSource;
import io.gossip.spring.lifecycle.GossipLifecycle;
import io.gossip.spring.service.Waves;
import io.gossip.spring.settings.binding.SettingKeys;
import io.gossip.spring.settings.store.FileSync;
import io.gossip.spring.support.beans.FirstUse;
import io.gossip.spring.support.tasks.Background;
import io.gossip.spring.support.tasks.Timeouts;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.function.SingletonSupplier;

/**
 * Connects the settings of a node with the handles and the file of its application. Can be started
 * again.
 */
public final class SettingsService implements SmartLifecycle, DisposableBean, ProblemSource {

  private static final int MAX_CONFLICTS = 20;
  private static final long RECEIPT_SECONDS = 10;
  private static final long RECORD_MILLIS_PER_MEMBER = 10;
  private static final Logger log = LoggerFactory.getLogger(SettingsService.class);

  final GossipSettingsProperties properties;
  final Settings table;
  final RefusalWatch refusalWatch = new RefusalWatch(this);
  final @Nullable FileKeeper keeper;
  final Deque<SettingConflict> conflicts = new ConcurrentLinkedDeque<>();
  final LongAdder lostWrites = new LongAdder();
  final @Nullable GossipNode node;

  private final SettingsStart start;
  private final SingletonSupplier<SettingsWriter> writer;
  private final Background changes = new Background("gossip-settings");
  private final Supplier<HandleFactory> handles =
      SingletonSupplier.of(() -> new HandleFactory(binding()));
  private final Background arrivals = new Background("gossip-settings-arrivals");
  private final Background refresh = new Background("gossip-settings-refresh");
  private final Background records = new Background("gossip-settings-last-good");
  private final FirstUse firstUse = new FirstUse();
  private final @Nullable Subscription subscription;
  private volatile boolean running;

  /**
   * Creates the service.
   *
   * @param node {@code null} if settings stay in this application
   * @throws InvalidGossipPropertyException if there is a file, but the node holds no settings
   */
  public SettingsService(@Nullable GossipNode node, SettingsStart start) {
    this.node = node;

    this.properties = start.properties;
    this.start = start;
    this.table = node == null ? new LocalSettings() : node.settings();
    this.writer = SingletonSupplier.of(() -> new SettingsWriter(table, binding(), refusalWatch));
    String whyClosed = table.whyClosed().orElse(null);
    if (whyClosed != null && start.file != null) {
      throw new InvalidGossipPropertyException(
          "gossip.settings.file",
          String.valueOf(properties.file()),
          "needs a member that holds settings (" + whyClosed + ")");
    }
    if (whyClosed != null && start.hasKeys()) { // no failure, because the bus uses the keys too
      log.warn(
          "gossip.settings.keys is {}, but this member gets no settings: {}",
          properties.keys(),
          whyClosed);
    }
    this.keeper =
        start.file == null
            ? null
            : new FileKeeper(
                new FileSync(start.file, table, writer()::write, writer()::fill),
                stores -> FileHolders.announce(Objects.requireNonNull(node), stores));
    this.subscription = start.hasKeys() || keeper != null ? table.subscribe(new Changes()) : null;
    if (subscription != null) {
      firstUse.note();
      table.answerWith(write -> LocalUse.answer(binding(), write));
      binding().onUnplannedChange = () -> changes.once(this::apply, Duration.ZERO);
    }
  }

  /**
   * Returns the first use: the start if there are keys or a file, or else a request for the bean.
   */
  public FirstUse firstUse() {
    return firstUse;
  }

  /** Returns what applications use. */
  public ClusterSettings settings() {
    return new ClusterSettings() {
      @Override
      public Map<String, String> values() {
        return binding().source.accepted();
      }

      @Override
      public <T> SettingsHandle<T> bind(String prefix, Class<T> type) {
        return handles.get().handle(ConfigurationPropertyName.of(prefix), type);
      }

      @Override
      public SettingOutcome outcome(String key) {
        return new OutcomeQuery(SettingsService.this, key, null).ask(null, OutcomeQuery.ROUND);
      }

      @Override
      public SettingOutcome awaitApplied(
          String key, String value, @Nullable String service, Duration timeout) {
        return new OutcomeQuery(SettingsService.this, key, service).await(value, timeout);
      }

      @Override
      public CompletionStage<Receipt> update(Map<String, @Nullable String> values) {
        return write(values);
      }
    };
  }

  @Override
  public void start() {
    if (subscription != null && !running) {
      StartWait.await(table, properties.startupTimeout(), this::hasOthers);
      refusalWatch.thread.start();
      if (keeper != null) {
        keeper.start();
      }
      apply();
      binding().refresh.run(/* isStarting= */ true);
      apply(); // if that has failed, the last good values of the cluster must not wait for a wave
      binding().refresh.run(/* isStarting= */ true);
      arrivals.start();
      refresh.start();
      records.start();
      changes.start();
      apply(); // what has arrived in between
    }
    running = true;
  }

  @Override
  public void stop() {
    running = false;
    changes.stop();
    arrivals.stop();
    refresh.stop();
    records.stop();
    refusalWatch.thread.stop();
    if (keeper != null) {
      keeper.stop();
    }
  }

  @Override
  public void destroy() {
    if (subscription != null) {
      subscription.close();
    }
    stop();
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  @Override
  public int getPhase() {
    return GossipLifecycle.PHASE + 1;
  }

  @Override
  public @Nullable Problem problem(NodeId self) {
    return start.hasKeys() ? binding().reads.problem(self) : null;
  }

  /** Runs a refresh that is due. Tests call it, so that they need not wait for the wave. */
  public void refreshNow() {
    binding().refresh.run(/* isStarting= */ false);
    apply(); // it may have refused a value
  }

  SettingsBinding binding() {
    return start.binding();
  }

  SettingsWriter writer() {
    return writer.obtain();
  }

  /** Returns why this member sets no key now, with the remedy; {@code null} if it does. */
  @Nullable String whyReadOnly() {
    boolean needsFile = node != null && !start.mayEndWithProcess() && keeper == null;
    return table
        .whyReadOnly()
        .orElse(
            needsFile && !FileHolders.areKnownTo(Objects.requireNonNull(node))
                ? FileHolders.NONE
                : null);
  }

  private CompletionStage<ClusterSettings.Receipt> write(Map<String, @Nullable String> values) {
    String whyNot = whyReadOnly();
    if (whyNot != null && values.values().stream().anyMatch(Objects::nonNull)) {
      writer().refused.increment();
      throw new SettingRefusedException(SettingRefusedException.Reason.NOT_ALLOWED, whyNot);
    }
    boolean hadOthers = hasOthers();
    SettingsWriter.Written written = writer().write(values);
    CompletionStage<Boolean> held =
        written.held().handle((done, failure) -> failure == null && hadOthers && hasOthers());
    CompletionStage<Boolean> stored =
        keeper == null
            ? CompletableFuture.completedFuture(false)
            : Timeouts.completeAfter(
                Duration.ofSeconds(RECEIPT_SECONDS),
                keeper.store(written.entries()).toCompletableFuture(),
                false);
    apply();
    return held.thenCombine(stored, ClusterSettings.Receipt::new);
  }

  private boolean hasOthers() {
    return node != null && !node.sample(1).isEmpty();
  }

  private void apply() {
    SettingsBinding binding = binding();
    try {
      binding.apply(table, node == null ? LocalSettings.WRITER : node.id().value());
      if (binding.accepted.refusals.areOpen()) {
        arrivals.once(this::apply, Refusals.QUIET.dividedBy(5));
      }
      if (binding.refresh.isDue(binding.settled())) {
        refresh.once(
            this::refreshNow,
            properties.waveInterval().multipliedBy(node == null ? 0 : Waves.of(node.members())));
      }
      boolean needsRecords =
          !binding.accepted.refusals.reasons().isEmpty()
              || !binding.accepted.lastGood.withOutdatedRecords().isEmpty();
      if (node != null && needsRecords) { // at random times, so that usually one member writes
        records.once(
            this::keepLastGood,
            Duration.ofMillis(
                ThreadLocalRandom.current()
                    .nextLong(RECORD_MILLIS_PER_MEMBER * (1 + node.members().members().size()))));
      }
    } catch (RuntimeException e) {
      binding.failures.increment();
      log.error("The settings could not be bound; the next change tries again", OneLine.trace(e));
    }
  }

  private void keepLastGood() {
    SettingsBinding binding = binding();
    LastGoodValues lastGood = binding.accepted.lastGood;
    LocalUse uses = new LocalUse(binding);
    lastGood.noteGood(
        table,
        lastGood.withOutdatedRecords().stream()
            .filter(binding::hasHandled)
            .filter(write -> uses.of(write.key()).state() == SettingUse.State.APPLIED)
            .toList());
    lastGood.keep(
        table,
        table.entries().stream()
            .filter(binding::hasHandled)
            .filter(write -> binding.accepted.refusals.reasons().containsKey(write.key()))
            .toList(),
        binding.settled());
  }

  private final class Changes implements SettingsListener {

    @Override
    public void onChange() {
      changes.once(SettingsService.this::apply, Duration.ZERO);
      if (keeper != null) {
        keeper.store(List.of());
      }
    }

    @Override
    public void onConflict(SettingConflict conflict) {
      if (SettingKeys.isOfStarter(conflict.lost().key())) {
        return;
      }
      conflicts.addFirst(conflict);
      if (conflicts.size() > MAX_CONFLICTS) {
        conflicts.removeLast();
      }
      if (conflict.isOwn()) {
        lostWrites.increment();
        if (running) {
          apply();
        }
        binding()
            .contexts
            .forEach(context ->
                context.publish(Set.of(), new SettingLostEvent(conflict.lost(), conflict.won())));
      }
    }
  }
}
