package io.gossip.addon.registry;

import io.gossip.addon.registry.protocol.Keepers;
import io.gossip.addon.registry.protocol.LeaseOutput;
import io.gossip.addon.registry.protocol.LeaseProtocol;
import io.gossip.addon.registry.protocol.LeaseRow;
import io.gossip.internal.delivery.CallQueue;
import io.gossip.internal.delivery.EventDispatcher;
import io.gossip.internal.run.AddOn;
import io.gossip.internal.run.NodeDriver;
import io.gossip.registry.Lease;
import io.gossip.registry.WriteResult;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.engine.Swim;
import io.gossip.wire.Fields;
import io.gossip.wire.LeaseEntry;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Connects the application with the leases of each run. Thread-safe. */
public final class LeaseStore implements AddOn, LeaseOutput {
  /** The first results must not wait for thousands of others. */
  private static final int LOOKED_FOR_AT_ONCE = 256;

  private record Keeper(UnaryOperator<List<Lease>> findAlive, CallQueue calls) {}

  public final LeaseCopy copy;
  private final EventDispatcher dispatcher;
  private final RegistryTrust trust;
  private final OpenWrites writes;
  private final Consumer<Map<String, @Nullable String>> state;
  private final Map<String, Lease> doubted = new ConcurrentHashMap<>();
  private final Runnable lookForDoubted = this::lookForDoubted;
  private volatile @Nullable LeaseProtocol protocol;
  private volatile @Nullable Keeper keeper;
  private volatile int heldSeconds;

  /** When the last lease ends, the keepers announce that later than the table shows it. */
  private volatile boolean hasHadAll;

  private @Nullable String announced;

  public LeaseStore(
      EventDispatcher dispatcher,
      RegistryTrust trust,
      Consumer<Map<String, @Nullable String>> state) {
    this.dispatcher = dispatcher;
    this.trust = trust;
    this.state = state;
    this.copy = new LeaseCopy(dispatcher);
    this.writes = new OpenWrites(dispatcher, trust);
  }

  /** Writes a lease, or with 0 seconds its note. No fields delete it. */
  public CompletionStage<WriteResult> write(String key, int seconds, Map<String, String> fields) {
    LeaseEntry entry = new LeaseEntry(key, 0, 0, seconds, Fields.of(fields), null);
    String violation = entry.violation();
    if (violation != null) {
      throw new IllegalArgumentException("a lease cannot have " + violation);
    }
    return writes.add((now, result) -> protocol().write(now, entry, result));
  }

  public void renew(String key) {
    writes.post(now -> protocol().renew(now, key));
  }

  /** Makes this node a keeper until the returned action is run. */
  public synchronized Runnable keepLeases(UnaryOperator<List<Lease>> findAlive) {
    writes.checkWritable();
    if (keeper != null) {
      throw new IllegalStateException("this node keeps leases already");
    }
    state.accept(Map.of(Keepers.KEY, Keepers.NONE)); // first, because the state may be full
    Keeper begun = new Keeper(findAlive, dispatcher.addQueue(findAlive.getClass()));
    keeper = begun;
    Runnable unsubscribe = copy.subscribe(this::announce);
    announce();
    return () -> {
      unsubscribe.run();
      endKeeping(begun);
    };
  }

  public Optional<String> whyReadOnly() {
    return writes.whyReadOnly();
  }

  public int heldSeconds() {
    return heldSeconds;
  }

  public boolean isAwaited() {
    return !hasHadAll
        && dispatcher.view().members().stream()
            .anyMatch(each -> Keepers.SOME.equals(each.state().get(Keepers.KEY)));
  }

  @Override
  public void extend(Swim engine) {
    protocol = engine.extend(host -> new LeaseProtocol(host, this, trust));
  }

  @Override
  public void begin(NodeDriver driver, SwimConfig config) {
    writes.begin(driver);
  }

  @Override
  public void sweep() {
    copy.sweep(heldSeconds);
    announce(); // a new run begins with the state of the last one
  }

  @Override
  public void end() {
    heldSeconds = 0;
    hasHadAll = false;
    copy.endRun();
    writes.end();
  }

  @Override
  public void changed(String key, @Nullable LeaseRow lease) {
    copy.put(key, lease);
    if (lease == null) {
      doubted.remove(key);
    }
  }

  @Override
  public void heldFor(int seconds) {
    if (seconds > 0) {
      hasHadAll = true;
    }
    heldSeconds = seconds;
  }

  @Override
  public void doubted(List<LeaseRow> leases) {
    Keeper own = keeper;
    if (own != null) {
      leases.forEach(each -> doubted.put(each.key(), each));
      own.calls.addOnce(lookForDoubted);
      dispatcher.deliver();
    }
  }

  private void lookForDoubted() {
    Keeper own = keeper;
    List<Lease> leases = doubted.values().stream().limit(LOOKED_FOR_AT_ONCE).toList();
    leases.forEach(each -> doubted.remove(each.key()));
    if (own != null && !leases.isEmpty()) {
      List<Lease> alive = own.findAlive.apply(leases);
      writes.post(now -> alive.forEach(each -> protocol().foundAlive(now, each.key())));
      own.calls.addOnce(lookForDoubted);
    }
  }

  private synchronized void endKeeping(Keeper ending) {
    dispatcher.removeQueue(ending.calls);
    if (ending.equals(keeper)) {
      keeper = null;
      announce();
    }
  }

  private synchronized void announce() {
    String value = copy.hasAnyToGive() ? Keepers.SOME : Keepers.NONE;
    String wanted = keeper == null ? null : value;
    if (!Objects.equals(wanted, announced)) {
      state.accept(Collections.singletonMap(Keepers.KEY, wanted));
      announced = wanted;
    }
  }

  private LeaseProtocol protocol() {
    return Objects.requireNonNull(protocol);
  }
}
