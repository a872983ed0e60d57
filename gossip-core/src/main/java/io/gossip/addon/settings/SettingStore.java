package io.gossip.addon.settings;

import io.gossip.addon.table.TableCopies;
import io.gossip.addon.table.TableCopy;
import io.gossip.addon.table.WriterClocks;
import io.gossip.addon.table.protocol.Table;
import io.gossip.crypto.Authority;
import io.gossip.internal.delivery.CallQueue;
import io.gossip.internal.delivery.EventDispatcher;
import io.gossip.internal.run.AddOn;
import io.gossip.internal.run.RunSettings;
import io.gossip.membership.Member;
import io.gossip.membership.NodeId;
import io.gossip.netty.Protection;
import io.gossip.netty.ShellStats;
import io.gossip.setting.Setting;
import io.gossip.setting.SettingConflict;
import io.gossip.setting.SettingRefusedException;
import io.gossip.setting.SettingRefusedException.Reason;
import io.gossip.setting.SettingUse;
import io.gossip.setting.SettingsListener;
import io.gossip.swim.TokenBucket;
import io.gossip.wire.Limits;
import io.gossip.wire.TableEntry;
import io.gossip.wire.TableName;
import io.gossip.wire.Utf8;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The settings of a node: who may write them, their limits, and their listeners. Thread-safe. */
public final class SettingStore implements AddOn {
  private static final int MOST_KEYS = 1_000;
  private static final int MOST_BYTES = 256 * 1024;
  private static final int WRITES_PER_SECOND = 10;
  private static final Logger log = LoggerFactory.getLogger(SettingStore.class);

  // Initial values have stamps in years that no clock shows, not even one that starts in 1970.
  private static final long FILL_STAMPS_FROM = Instant.parse("1971-01-01T00:00:00Z").toEpochMilli();
  private static final long FILL_STAMPS_TO = Instant.parse("1973-01-01T00:00:00Z").toEpochMilli();

  private record Subscriber(SettingsListener listener, Runnable onChange, CallQueue calls) {}

  private final TableCopy copy;
  private final EventDispatcher dispatcher;
  private final Protection protection;
  private final ShellStats stats;
  private final boolean isOnLoopback;
  private final List<Subscriber> subscribers = new CopyOnWriteArrayList<>();
  private final long createdAt = System.nanoTime();
  private final TokenBucket writes = new TokenBucket(MOST_KEYS, WRITES_PER_SECOND);
  private final TokenBucket logLines = new TokenBucket(20, 1);
  private final WriterClocks clocks = new WriterClocks(Clock.systemUTC());

  public SettingStore(
      TableCopies tables,
      RunSettings run,
      EventDispatcher dispatcher,
      Protection protection,
      @Nullable Authority authority,
      ShellStats stats) {
    this.dispatcher = dispatcher;
    this.protection = protection;
    this.stats = stats;
    this.isOnLoopback = run.bindHost() != null && run.bindHost().isLoopbackAddress();
    this.copy =
        new TableCopy(
            new TableCopy.Kind(TableName.SETTINGS, "gossip.settings.file", Set.of()),
            run.swim().cluster(),
            dispatcher,
            protection.refusals(),
            authority,
            member -> protection.revoked().find(member).isEmpty(),
            this::changed);
    tables.add(TableName.SETTINGS, copy, () -> whyClosed().isEmpty());
    copy.questions.answerWith(any ->
        SettingUse.of(
            subscribers.stream().anyMatch(each -> each.listener.appliesSettings())
                ? SettingUse.State.APPLIED
                : SettingUse.State.UNUSED));
  }

  /** Writes settings, or throws the reason why not. */
  public synchronized CompletionStage<Void> update(Map<String, @Nullable String> wanted) {
    return write(new TreeMap<>(wanted), copy::write);
  }

  /** Writes initial values for the keys without an entry, or throws the reason why not. */
  public synchronized CompletionStage<Void> fill(Map<String, String> values) {
    Map<String, @Nullable String> unwritten = new TreeMap<>(values);
    entries().forEach(entry -> unwritten.remove(entry.key()));
    // The stamp falls by one in 100 ms, so that the first of two initial values stays.
    long stamp = FILL_STAMPS_TO - System.currentTimeMillis() / 100;
    return write(unwritten, changes -> copy.fill(changes, stamp));
  }

  /** Returns whether this is the stamp of an initial value. */
  public static boolean isFill(long stamp) {
    return stamp >= FILL_STAMPS_FROM && stamp <= FILL_STAMPS_TO;
  }

  private CompletionStage<Void> write(
      Map<String, @Nullable String> changes,
      Function<Map<String, @Nullable String>, CompletionStage<Void>> commit) {
    Optional<String> readOnly = whyReadOnly();
    if (readOnly.isPresent()) {
      throw new SettingRefusedException(Reason.NOT_ALLOWED, readOnly.get());
    }
    // A value that no table has room for is refused as invalid, by the write.
    if (changes.values().stream()
        .allMatch(value -> value == null || value.length() <= Limits.TABLE_ENTRY_BYTES)) {
      checkRoom(copy.values(), copy.valuesAfter(changes));
    }
    if (changes.size() > MOST_KEYS || !writes.has(now(), changes.size())) {
      throw new SettingRefusedException(
          Reason.TOO_MANY,
          "a node writes at most "
              + MOST_KEYS
              + " settings at once, and then "
              + WRITES_PER_SECOND
              + " a second: wait, or use a number or a message for what changes often");
    }
    CompletionStage<Void> held = commit.apply(changes);
    writes.spend(now(), changes.size());
    return held;
  }

  /** Adds stored settings, and returns those that are refused. */
  public List<Setting> restore(Collection<Setting> stored) {
    return whyClosed().isPresent() ? List.copyOf(stored) : copy.restore(stored);
  }

  /** Gets the settings of a member. */
  public CompletionStage<Void> fetch() {
    return whyClosed().isPresent() ? CompletableFuture.completedStage(null) : copy.fetch();
  }

  /** Gets the settings of a member, and waits for one to appear. */
  public CompletionStage<Void> fetchFromMember() {
    return whyClosed().isPresent() ? fetch() : fetch().thenCompose(any -> copy.firstAnswer);
  }

  /** Returns whether a member has answered a fetch. */
  public boolean isFetched() {
    return copy.firstAnswer.isDone();
  }

  /** Asks other members what they do with a write. */
  public CompletionStage<Map<NodeId, SettingUse>> ask(
      Setting write, Collection<Member> members, Duration timeout) {
    return copy.questions.ask(write, members, timeout);
  }

  /** Sets what this node answers to other members. */
  public void answerWith(Function<Setting, SettingUse> answers) {
    copy.questions.answerWith(answers);
  }

  /** Calls the listener until the returned action is run. */
  public Runnable subscribe(SettingsListener listener) {
    Subscriber subscriber =
        new Subscriber(listener, listener::onChange, dispatcher.addQueue(listener.getClass()));
    subscribers.add(subscriber);
    return () -> {
      subscribers.remove(subscriber);
      dispatcher.removeQueue(subscriber.calls);
    };
  }

  /** Returns the values by key. */
  public Map<String, String> values() {
    return copy.values();
  }

  /** Returns the last write of each key. */
  public List<Setting> entries() {
    return copy.stored();
  }

  /** Returns why this node holds no settings. */
  public Optional<String> whyClosed() {
    if (!protection.refusesPlain() && !isOnLoopback) {
      return Optional.of(
          "this node accepts unencrypted packets from the network, so it takes no settings. Set"
              + " gossip.encryption.keys and keep gossip.encryption.verify-incoming=true; for a"
              + " cluster on one machine, set gossip.bind.host=127.0.0.1");
    }
    return protection.signing() != null && !copy.hasAuthority()
        ? Optional.of(
            "where members sign, settings must be signed too: set gossip.settings.authority at all"
                + " members")
        : Optional.empty();
  }

  /** Returns why this node may not write. */
  public Optional<String> whyReadOnly() {
    if (copy.hasAuthority() && !copy.canSign()) {
      return Optional.of(
          "this node has only the public key of gossip.settings.authority: write at a member that"
              + " has the private key");
    }
    return copy.trusts(dispatcher.view().self())
        ? whyClosed()
        : Optional.of("this node is revoked: write at another member");
  }

  /**
   * After a partition there may be more than the limit. Writes that add nothing are still allowed.
   */
  @Override
  public void afterFailure() {
    if (whyClosed().isEmpty()) {
      announceChange();
    }
  }

  private static void checkRoom(Map<String, String> before, Map<String, String> after) {
    if (after.size() > Math.max(MOST_KEYS, before.size())
        || bytes(after) > Math.max(MOST_BYTES, bytes(before))) {
      throw new SettingRefusedException(
          Reason.FULL,
          String.format(
              Locale.ROOT,
              "there would be %,d settings with %,d bytes, and a cluster has room for %,d with %,d:"
                  + " delete some first",
              after.size(),
              bytes(after),
              MOST_KEYS,
              MOST_BYTES));
    }
  }

  private static long bytes(Map<String, String> values) {
    return values.entrySet().stream()
        .mapToLong(each -> Utf8.length(each.getKey()) + Utf8.length(each.getValue()))
        .sum();
  }

  /** Queues a call of each listener, unless one waits already. */
  private void announceChange() {
    subscribers.forEach(each -> each.calls.addOnce(each.onChange));
  }

  private void changed(@Nullable TableEntry before, TableEntry after) {
    announceChange();
    clocks.checkSetting(after);
    String self = dispatcher.view().self().id().value();
    if (before != null && !isFill(before.stamp()) && after.conflictsWith(before, self)) {
      report(
          new SettingConflict(Setting.of(before), Setting.of(after), before.writer().equals(self)),
          clocks.whyAhead(after));
    }
    dispatcher.deliver();
  }

  private void report(SettingConflict conflict, @Nullable String whyAhead) {
    if (logLines.take(now(), 1)) {
      log.warn(
          "Setting {} was written by {} and by {}, which may not have known of it. The later write,"
              + " by {}, is in force; set it again if that is wrong{}",
          conflict.won().key(),
          conflict.isOwn() ? "this node" : conflict.lost().writer(),
          conflict.won().writer(),
          conflict.won().writer(),
          whyAhead == null ? "" : ". " + whyAhead);
    }
    for (Subscriber each : subscribers) {
      if (each.calls.waiting() < Table.MOST_VALUES) {
        each.calls.add(() -> each.listener.onConflict(conflict));
      } else {
        stats.add(ShellStats.Counter.EVENTS_DROPPED);
      }
    }
  }

  private long now() {
    return System.nanoTime() - createdAt;
  }
}
