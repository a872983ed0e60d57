package io.gossip.addon.table;

import io.gossip.addon.table.protocol.Table;
import io.gossip.addon.table.protocol.TableInput;
import io.gossip.addon.table.protocol.TableOutput;
import io.gossip.addon.table.protocol.Tables;
import io.gossip.crypto.Authority;
import io.gossip.internal.delivery.CallQueue;
import io.gossip.internal.delivery.EventDispatcher;
import io.gossip.internal.run.NodeDriver;
import io.gossip.membership.Member;
import io.gossip.membership.NodeId;
import io.gossip.membership.OneLine;
import io.gossip.netty.Refusals;
import io.gossip.setting.Setting;
import io.gossip.setting.SettingRefusedException;
import io.gossip.setting.SettingRefusedException.Reason;
import io.gossip.swim.SwimReport.Phase;
import io.gossip.wire.Header;
import io.gossip.wire.Limits;
import io.gossip.wire.Signature;
import io.gossip.wire.SignedBytes;
import io.gossip.wire.TableEntry;
import io.gossip.wire.TableMessage.TableAnswer;
import io.gossip.wire.TableName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The copy of a table that the application reads and writes. The state machine has its own, and
 * each passes new entries to the other. Thread-safe; it stays the same across stops and starts of
 * the node.
 */
public final class TableCopy implements TableOutput {
  private static final int MOST_UNCONFIRMED = 2_000;
  private static final Logger log = LoggerFactory.getLogger(TableCopy.class);

  /** Is told of each entry that has won, while the copy is locked. */
  public interface Observer {
    void changed(@Nullable TableEntry before, TableEntry after);
  }

  /**
   * What tells one table from another.
   *
   * @param fileProperty the property with which users keep it in a file
   * @param hiddenKeys the keys that mean nothing to users
   */
  public record Kind(TableName name, String fileProperty, Set<String> hiddenKeys) {}

  private record Run(NodeDriver driver, Tables tables) {}

  public final TableQuestions questions;

  /** Completes when a member has answered a fetch for the first time. */
  public final CompletableFuture<Void> firstAnswer = new CompletableFuture<>();

  private final Kind kind;
  private final EventDispatcher dispatcher;
  private final Refusals refusals;
  private final @Nullable Authority authority;
  private final Predicate<Member> trusted;
  private final Observer observer;
  private final long cluster;
  private final CallQueue receipts;

  // Guarded by this. The I/O thread needs the lock, so nothing is signed or checked under it.
  private final Table table;
  private final Map<Long, CompletableFuture<Void>> unconfirmed = new HashMap<>();
  private @Nullable CompletableFuture<Void> fetching;
  private @Nullable Run run;
  private long tickets;
  private boolean isFetchOpen;
  private boolean isStored;

  public TableCopy(
      Kind kind,
      String cluster,
      EventDispatcher dispatcher,
      Refusals refusals,
      @Nullable Authority authority,
      Predicate<Member> trusted,
      Observer observer) {
    this.kind = kind;
    this.dispatcher = dispatcher;
    this.refusals = refusals;
    this.authority = authority;
    this.trusted = trusted;
    this.observer = observer;
    this.cluster = Header.clusterHash(cluster);
    this.questions = new TableQuestions(dispatcher, this::post);
    this.receipts = dispatcher.addQueue(TableCopy.class);
    this.table = new Table(kind.name, () -> {}); // the state machine counts what is dropped
  }

  /** Begins a run of the node, on the I/O thread. */
  synchronized void begin(NodeDriver driver, Tables tables) {
    run = new Run(driver, tables);
    List<TableEntry> entries = table.entries();
    post((input, now) -> input.restore(entries));
    if (isFetchOpen) {
      post((input, now) -> input.fetch());
    }
  }

  /**
   * Refuses further writes. Those accepted so far reach the I/O thread before a leave that follows.
   */
  synchronized void refuseFurther() {
    run = null;
  }

  /** Ends a run of the node. */
  synchronized void end() {
    List.copyOf(unconfirmed.keySet()).forEach(ticket -> held(ticket, false));
    questions.end();
  }

  /** Writes these values. The caller lets only one thread write at a time. */
  public CompletionStage<Void> write(Map<String, @Nullable String> changes) {
    return commit(prepare(changes).stream().map(this::sign).toList());
  }

  /** Writes these values with a given stamp, also if an entry that is held wins against it. */
  public CompletionStage<Void> fill(Map<String, @Nullable String> values, long stamp) {
    String writer = dispatcher.view().self().id().value();
    List<TableEntry> entries = new ArrayList<>();
    values.forEach((key, value) ->
        entries.add(
            sign(new TableEntry(table.name(), key, value, stamp, writer, List.of(), null))));
    return commit(entries);
  }

  /** Adds stored entries, and returns those that are refused. */
  public List<Setting> restore(Collection<Setting> stored) {
    List<Setting> refused = new ArrayList<>();
    List<TableEntry> newer = new ArrayList<>();
    for (Setting setting : stored) {
      TableEntry entry = setting.toEntry().orElse(null);
      if (entry == null || entry.table() != table.name()) {
        refused.add(setting);
      } else if (isNew(entry)) {
        if (isSigned(entry)) {
          newer.add(entry);
        } else {
          refused.add(setting);
        }
      }
    }
    synchronized (this) {
      isStored = true;
      newer.forEach(this::received);
      post((input, now) -> input.restore(newer));
    }
    return refused;
  }

  public synchronized CompletionStage<Void> fetch() {
    if (fetching == null) {
      fetching = new CompletableFuture<>();
      isFetchOpen = true;
      post((input, now) -> input.fetch());
    }
    return fetching.minimalCompletionStage();
  }

  public synchronized boolean isRunning() {
    return run != null && run.driver.phase() != Phase.CONFLICT;
  }

  public boolean hasAuthority() {
    return authority != null;
  }

  public boolean canSign() {
    return authority != null && authority.canSign();
  }

  /** Returns the entries in the form that users store. */
  public List<Setting> stored() {
    return entries().stream().map(Setting::of).toList();
  }

  public synchronized Map<String, String> values() {
    return table.values();
  }

  /** Returns the values as they would be after these changes. */
  public Map<String, String> valuesAfter(Map<String, @Nullable String> changes) {
    Map<String, String> values = new TreeMap<>(values());
    changes.forEach((key, value) -> values.compute(key, (same, old) -> value));
    return values;
  }

  @Override
  public boolean trusts(Member sender) {
    return trusted.test(sender);
  }

  @Override
  public boolean isGenuine(TableEntry entry) {
    boolean isSigned = isSigned(entry);
    if (!isSigned) {
      refusals.add(
          null,
          Refusals.Reason.AUTHORITY,
          table.name().name().toLowerCase(Locale.ROOT) + ": " + entry.key());
    }
    return isSigned;
  }

  @Override
  public synchronized void received(TableEntry entry) {
    TableEntry before = table.find(entry.key());
    if (table.merge(entry)) {
      observer.changed(before, entry);
    }
  }

  @Override
  public synchronized void receivedTogether(List<TableEntry> entries) {
    entries.forEach(this::received);
  }

  @Override
  public synchronized void held(long ticket, boolean isHeld) {
    CompletableFuture<Void> held = unconfirmed.remove(ticket);
    if (held != null) {
      complete(held, isHeld);
    }
  }

  @Override
  public void asked(NodeId asker, long nonce, TableEntry entry) {
    questions.asked(asker, nonce, entry);
  }

  @Override
  public void surveyed(long ticket, Map<NodeId, TableAnswer> answers) {
    questions.surveyed(ticket, answers);
  }

  @Override
  public synchronized void leavesAsLastHolder() {
    Set<String> keys = new TreeSet<>(table.values().keySet());
    keys.removeAll(kind.hiddenKeys);
    if (keys.isEmpty()) {
      return;
    }
    String what = table.name().name().toLowerCase(Locale.ROOT);
    if (isStored) {
      log.info(
          "No member that stays is known to hold these {}; they come back from their file: {}",
          what,
          keys);
    } else {
      log.warn(
          "No member that stays is known to hold these {}, so they end with this node: {}. To keep them, set {}",
          what,
          keys,
          kind.fileProperty);
    }
  }

  @Override
  public synchronized void fetched(boolean isFromMember) {
    if (isFromMember) {
      isFetchOpen = false;
      complete(firstAnswer, true);
    }
    if (fetching != null) {
      complete(fetching, true);
      fetching = null;
    }
    if (canSign()) {
      receipts.add(this::signAgain);
      dispatcher.deliver();
    }
  }

  /**
   * Signs the entries of other trusted keys with this node's, so that those keys can be retired.
   */
  private void signAgain() {
    List<TableEntry> renewed =
        entries().stream()
            .filter(entry ->
                authority != null
                    && entry.signature() != null
                    && authority.canReplace(
                        SignedBytes.tableEntry(cluster, entry), entry.signature().bytes()))
            .map(entry -> sign(entry.next(entry.value(), 0, entry.writer())))
            .toList();
    synchronized (this) {
      if (!renewed.isEmpty() && isRunning()) {
        commit(renewed.stream().filter(this::isNew).toList());
      }
    }
  }

  private synchronized List<TableEntry> entries() {
    return table.entries();
  }

  private synchronized boolean isNew(TableEntry entry) {
    return entry.winsAgainst(table.find(entry.key()));
  }

  private synchronized List<TableEntry> prepare(Map<String, @Nullable String> changes) {
    String writer = dispatcher.view().self().id().value();
    long millis = System.currentTimeMillis();
    List<TableEntry> entries = new ArrayList<>();
    changes.forEach((key, value) -> entries.add(table.next(key, value, millis, writer)));
    return entries;
  }

  private TableEntry sign(TableEntry entry) {
    if (entry.stamp() > Limits.MAX_STAMP) {
      throw new SettingRefusedException(
          Reason.INVALID,
          entry.key()
              + " cannot be changed, because a member has given it the highest possible time: use"
              + " another key");
    }
    if (!entry.isValid()) {
      throw new SettingRefusedException(
          Reason.INVALID,
          String.format(
              Locale.ROOT,
              "'%.100s' has %,d bytes with its value: a setting is text of at most %d bytes, with a"
                  + " key of 1 to %d bytes without control characters",
              OneLine.of(entry.key()),
              entry.size(),
              Limits.TABLE_ENTRY_BYTES,
              Limits.TABLE_KEY_BYTES));
    }
    return authority == null
        ? entry
        : entry.withSignature(
            new Signature(authority.sign(SignedBytes.tableEntry(cluster, entry))));
  }

  private synchronized CompletionStage<Void> commit(List<TableEntry> entries) {
    if (!isRunning()) {
      throw new SettingRefusedException(
          Reason.NOT_RUNNING,
          "gossip node "
              + dispatcher.view().self().id()
              + " takes no part in the cluster now: write after its start and before it leaves");
    }
    if (unconfirmed.size() + receipts.waiting() >= MOST_UNCONFIRMED) {
      throw new SettingRefusedException(
          Reason.TOO_MANY,
          MOST_UNCONFIRMED + " writes wait for other members: try again when they are held");
    }
    for (TableEntry entry : entries) {
      TableEntry held = table.find(entry.key());
      if (held == null || entry.winsAgainst(held)) {
        received(entry);
      } else { // it has lost while it was being signed
        observer.changed(entry, held);
      }
    }
    long ticket = tickets++;
    CompletableFuture<Void> held = new CompletableFuture<>();
    unconfirmed.put(ticket, held);
    post((input, now) -> input.write(now, ticket, entries));
    return held.minimalCompletionStage();
  }

  private boolean isSigned(TableEntry entry) {
    return authority == null
        || (entry.signature() != null
            && authority.hasSigned(
                SignedBytes.tableEntry(cluster, entry), entry.signature().bytes()));
  }

  private synchronized boolean post(ObjLongConsumer<TableInput> input) {
    if (run != null) {
      Tables tables = run.tables;
      run.driver.postToExtension(now -> input.accept(tables.input(table.name()), now));
    }
    return run != null;
  }

  private void complete(CompletableFuture<Void> future, boolean isSuccess) {
    receipts.add(() -> {
      if (isSuccess) {
        future.complete(null);
      } else {
        future.completeExceptionally(
            new IllegalStateException(
                "too few members have confirmed the write; it is in force at this node, and"
                    + " spreads when they can be reached"));
      }
    });
    dispatcher.deliver();
  }
}
