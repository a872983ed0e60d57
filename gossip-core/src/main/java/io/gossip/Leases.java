package io.gossip;

import io.gossip.addon.registry.LeaseStore;
import io.gossip.addon.registry.protocol.LeaseTable;
import io.gossip.registry.Lease;
import io.gossip.registry.WriteResult;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/**
 * The processes that are no members, and have registered at one. All members list such a lease
 * until it is deleted, or is not renewed. Thread-safe; no method blocks.
 *
 * <pre>{@code
 * node.leases().keep(doubted -> List.of());
 * node.leases().put("printer/1", Map.of("host", "10.0.0.5"), Duration.ofSeconds(90));
 * node.leases().renew("printer/1"); // at each heartbeat, and at any keeper
 * }</pre>
 *
 * <p>The methods that write throw an {@link IllegalStateException} with the text of {@link
 * #whyReadOnly}.
 */
public final class Leases {
  /** The most leases of a cluster. */
  public static final int MOST_LEASES = LeaseTable.MOST_LEASES;

  /** The most bytes of all leases together. */
  public static final int MOST_BYTES = LeaseTable.MOST_BYTES;

  private final LeaseStore store;

  Leases(LeaseStore store) {
    this.store = store;
  }

  /** Returns the leases, in no order. It is the same object until one of them changes. */
  public List<Lease> all() {
    return store.copy.all();
  }

  /** Returns the lease with this key. */
  public Optional<Lease> find(String key) {
    return Optional.ofNullable(store.copy.find(key));
  }

  /** Calls a listener after changes. One call can stand for many. */
  public Subscription subscribe(Runnable listener) {
    return store.copy.subscribe(listener)::run;
  }

  /** Returns whether the cluster has leases that have not all reached this node, which is new. */
  public boolean isAwaited() {
    return store.isAwaited();
  }

  /**
   * Returns for how long the cluster has had leases, up to an hour; zero while they are awaited.
   */
  public Duration heldFor() {
    return Duration.ofSeconds(store.heldSeconds());
  }

  /**
   * Makes this node a keeper, which takes renewals. While a cluster has no keeper, no lease
   * expires.
   *
   * @param findAlive gets overdue leases whose renewals may have gone astray, and returns those
   *     whose process still runs. It may block for a few seconds.
   */
  public Subscription keep(UnaryOperator<List<Lease>> findAlive) {
    return store.keepLeases(findAlive)::run;
  }

  /**
   * Adds or replaces a lease. Its note stays.
   *
   * @param duration from a second to a year. Without a renewal, the lease ends after one and a half
   *     times as long.
   * @throws IllegalArgumentException if there is no field, the fields have more than 32 KiB, or the
   *     key more than 1 KiB
   */
  public CompletionStage<WriteResult> put(
      String key, Map<String, String> fields, Duration duration) {
    if (fields.isEmpty() || duration.toSeconds() < 1) {
      throw new IllegalArgumentException(
          "a lease needs a field, and a duration of a second or more");
    }
    return store.write(key, (int) Math.min(duration.toSeconds(), Integer.MAX_VALUE), fields);
  }

  /**
   * Lets the duration of a lease begin again. Only keepers hear of it, and this node must be one.
   */
  public void renew(String key) {
    store.renew(key);
  }

  /** Replaces the note of a lease, of at most 1 KiB. An empty map deletes it. */
  public CompletionStage<WriteResult> note(String key, Map<String, String> note) {
    return store.write(key, 0, note);
  }

  /** Deletes a lease and its note. */
  public CompletionStage<WriteResult> remove(String key) {
    return store.write(key, 1, Map.of());
  }

  /** Returns why this node may neither write leases nor ask for a status. */
  public Optional<String> whyReadOnly() {
    return store.whyReadOnly();
  }
}
