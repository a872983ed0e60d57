package io.gossip.spring.settings;

import io.gossip.GossipNode;
import io.gossip.Settings;
import io.gossip.Subscription;
import io.gossip.membership.OneLine;
import io.gossip.setting.Setting;
import io.gossip.setting.SettingConflict;
import io.gossip.setting.SettingRefusedException;
import io.gossip.setting.SettingUse;
import io.gossip.setting.SettingsListener;
import io.gossip.spring.batch.Background;
import io.gossip.spring.batch.Timeouts;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.gossip.spring.lifecycle.GossipLifecycle;
import io.gossip.spring.service.Waves;
import io.gossip.spring.settings.binding.SettingKeys;
import io.gossip.spring.settings.store.FileSync;
import io.gossip.spring.support.beans.FirstUse;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.function.SingletonSupplier;

/**
 * Connects the settings of a node with the beans and the file of its application. Can be started
 * again.
 */
public final class SettingsService implements SmartLifecycle, DisposableBean {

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
  private final Background refresh = new Background("gossip-settings-refresh");
  private final Background records = new Background("gossip-settings-last-good");
  private final FirstUse firstUse = new FirstUse();
  private final AtomicBoolean isScopeStale = new AtomicBoolean();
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
      table.answerWith(write -> LocalUse.answer(this, write));
      binding().onUnplannedChange =
          () -> {
            isScopeStale.set(properties.refreshScope());
            changes.once(this::apply, Duration.ZERO);
          };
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
        binding().noteRead(ConfigurationPropertyName.EMPTY);
        return binding().source.values();
      }

      @Override
      public <T> SettingsHandle<T> bind(String prefix, Class<T> type) {
        return binding().handle(start.context(), ConfigurationPropertyName.of(prefix), type);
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
      refreshScope(true);
      binding().contexts.forEach(BoundContext::launch);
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

  /** Lets the refresh scope follow at once instead of in its wave, for tests. */
  public void refreshNow() {
    if (properties.refreshScope()) {
      isScopeStale.set(false);
      binding().contexts.forEach(context -> context.refreshScope(false));
      apply(); // a bean may have refused a value
    }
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
    try {
      if (binding().apply(table) && properties.refreshScope()) {
        isScopeStale.set(true);
      }
      if (isScopeStale.get()) {
        refresh.once(
            () -> refreshScope(false),
            properties.waveInterval().multipliedBy(node == null ? 0 : Waves.of(node.members())));
      }
      boolean needsRecords =
          !binding().accepted.refusals().isEmpty()
              || !binding().accepted.lastGood.withOutdatedRecords().isEmpty();
      if (node != null && needsRecords) { // at random times, so that usually one member writes
        records.once(
            this::keepLastGood,
            Duration.ofMillis(
                ThreadLocalRandom.current()
                    .nextLong(RECORD_MILLIS_PER_MEMBER * (1 + node.members().members().size()))));
      }
    } catch (RuntimeException e) {
      binding().failures.increment();
      log.error("The settings could not be bound; the next change tries again", OneLine.trace(e));
    }
  }

  private void refreshScope(boolean isStarting) {
    if (isScopeStale.getAndSet(false)) {
      binding().contexts.forEach(context -> context.refreshScope(isStarting));
      apply(); // a bean may have refused a value
    }
  }

  private void keepLastGood() {
    for (Setting write : binding().accepted.lastGood.withOutdatedRecords()) {
      SettingUse.State state = LocalUse.answer(this, write).state();
      if (state == SettingUse.State.APPLIED || state == SettingUse.State.NEEDS_RESTART) {
        binding().accepted.lastGood.noteGood(table, write);
      }
    }
    for (Setting write : table.entries()) {
      if (binding().hasHandled(write) && binding().accepted.refusals().containsKey(write.key())) {
        binding().accepted.lastGood.keep(table, write, binding().source.valueOf(write.key()));
      }
    }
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
            .forEach(
                context -> context.publish(new SettingLostEvent(conflict.lost(), conflict.won())));
      }
    }
  }
}
