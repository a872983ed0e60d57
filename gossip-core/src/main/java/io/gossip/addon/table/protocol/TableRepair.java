package io.gossip.addon.table.protocol;

import io.gossip.addon.shared.RepairQueue;
import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;
import io.gossip.wire.Limits;
import io.gossip.wire.TableEntry;
import io.gossip.wire.TableMessage.TablePage;
import io.gossip.wire.TableMessage.TableRequest;
import io.gossip.wire.TableMessage.TableRoot;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Gets the entries that this node lacks from a member whose root differs, page by page in the order
 * of their hashes. As long as entries come from one member, no other is asked, so nothing comes
 * twice.
 */
final class TableRepair {
  private static final long ANSWER_NANOS = 300_000_000L;
  private static final int TRIES = 5;
  private static final int MOST_WALKS = 3;
  private static final int MOST_PAGES = 2 * Table.MOST_VALUES;

  /** After this time without a new entry, a further member may be asked. */
  private static final long STALLED_NANOS = 1_000_000_000L;

  // The subjects in the queue
  private static final long REQUEST = 0;
  private static final long ROOT = 1;

  /** The way through the table of one member. */
  private static final class Walk {
    long nonce;
    long firstRoot;
    int pages;
    boolean isWhole;

    /** The sum of the hashes of the entries that the member has sent. */
    long supplied;
  }

  /** The state of a repair after a page. */
  enum Result {
    NOT_DONE,
    DONE,
    DONE_WITH_WHOLE_TABLE
  }

  private final Kernel kernel;
  private final Table table;
  private final RepairQueue queue;
  private final RepairLimits limits = new RepairLimits();
  private final Map<Peer, Walk> walks = new LinkedHashMap<>();
  private boolean isInHurry;
  private long progressAt = Long.MIN_VALUE / 2;

  TableRepair(Kernel kernel, Table table) {
    this.kernel = kernel;
    this.table = table;
    this.queue = new RepairQueue(kernel);
  }

  /** Handles a root of a member that differs from this node's. */
  void differs(long now, Peer member, long root) {
    if (mayBegin(now) && !isAsking(member) && limits.take(now, member, root)) {
      begin(now, member);
    }
  }

  void begin(long now, Peer member) {
    Walk walk = new Walk();
    walks.put(member, walk);
    askForPage(now, member, walk, 0);
  }

  /** Notes that a member has sent a new entry. */
  void entryReceived(long now, Peer member, TableEntry entry) {
    Walk walk = walks.get(member);
    if (walk != null) {
      progressAt = now;
      walk.supplied += entry.hash();
    }
  }

  /** Returns whether all entries come from active members that this node is still asking. */
  boolean hasSuppliedAll() {
    return table.root()
        == walks.entrySet().stream()
            .filter(walk -> walk.getKey().isActive())
            .mapToLong(walk -> walk.getValue().supplied)
            .sum();
  }

  /**
   * Handles the end of an answer. One that comes twice is normal, because requests are repeated.
   */
  Result pageReceived(long now, Peer member, TablePage page) {
    Walk walk = walks.get(member);
    if (walk == null || walk.nonce != page.nonce()) {
      return Result.NOT_DONE;
    }
    if (walk.pages++ == 0) {
      walk.firstRoot = page.sum();
      walk.isWhole = page.isWhole();
    }
    boolean isEqual = page.sum() == table.root();
    if (!isEqual && page.last() != -1) {
      if (walk.pages < MOST_PAGES) {
        askForPage(now, member, walk, page.last() + 1);
        return Result.NOT_DONE;
      }
      kernel.stats.drop(Drop.LIMIT);
      walk.isWhole = false;
    }
    walks.remove(member);
    if (!isEqual) {
      limits.endedUnequal(now, member, walk.firstRoot);
      queue.add(now, member, ROOT, then -> List.of(new TableRoot(table.name(), table.root())));
    }
    return walk.isWhole ? Result.DONE_WITH_WHOLE_TABLE : Result.DONE;
  }

  /** Asks a further member after the first lost answer, because a leave waits for the table. */
  void hurry() {
    isInHurry = true;
  }

  boolean mayBegin(long now) {
    long patience = isInHurry ? ANSWER_NANOS : STALLED_NANOS;
    return isIdle() || (walks.size() < MOST_WALKS && now - progressAt >= patience);
  }

  boolean isIdle() {
    return walks.isEmpty();
  }

  boolean isAsking(Peer member) {
    return walks.containsKey(member);
  }

  boolean expects(Peer member, long nonce) {
    Walk walk = walks.get(member);
    return walk != null && walk.nonce == nonce;
  }

  private void askForPage(long now, Peer member, Walk walk, long from) {
    walk.nonce = kernel.random.nextLong();
    List<Long> held = table.between(from, -1).keySet().stream().limit(Limits.TABLE_HASHES).toList();
    long to = held.size() < Limits.TABLE_HASHES ? -1 : held.get(held.size() - 1);
    ask(now, member, new TableRequest(table.name(), walk.nonce, from, to, held), TRIES);
  }

  private void ask(long now, Peer member, TableRequest request, int triesLeft) {
    if (!expects(member, request.nonce())) {
      return;
    }
    if (triesLeft == 0) {
      walks.remove(member);
      return;
    }
    queue.add(now, member, REQUEST, then -> List.of(request));
    kernel.timers.whileStaying(
        now + ANSWER_NANOS, then -> ask(then, member, request, triesLeft - 1));
  }
}
