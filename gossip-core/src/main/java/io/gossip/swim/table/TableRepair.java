package io.gossip.swim.table;

import io.gossip.swim.SwimStats;
import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.Table;
import io.gossip.swim.TokenBucket;
import io.gossip.swim.journal.RepairQueue;
import io.gossip.swim.members.EngineContext;
import io.gossip.swim.members.Peer;
import io.gossip.swim.members.Timers;
import io.gossip.swim.transmit.Outbox;
import io.gossip.wire.Limits;
import io.gossip.wire.Message;
import io.gossip.wire.Message.TablePage;
import io.gossip.wire.Message.TableRequest;
import io.gossip.wire.Message.TableRoot;
import io.gossip.wire.PacketWriter;
import io.gossip.wire.TableEntry;
import io.gossip.wire.TableName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Gets the entries that this node lacks from a member whose root differs, and answers such
 * requests. It goes through the hashes page by page, with one member at a time, so nothing comes
 * twice.
 */
final class TableRepair {
  private static final long ANSWER_NANOS = 300_000_000L;
  private static final int TRIES = 5;

  /**
   * A member that answers so often without anything new only keeps this node from asking others.
   */
  private static final int MOST_EMPTY_PAGES = Table.MOST_VALUES / 8;

  /** Roots may differ for good, as with different authority keys. */
  private static final long REPEAT_NANOS = 10_000_000_000L;

  private static final int MOST_REMEMBERED = 16;
  private static final int PAGE_OVERHEAD =
      PacketWriter.OVERHEAD + PacketWriter.sizeOf(new TablePage(TableName.SETTINGS, 0, 0, 0));

  // The subjects in the queue
  private static final long REQUEST = 0;
  private static final long ANSWER = 1;
  private static final long ROOT = 2;

  /** The way through the table of one member. */
  private static final class Walk {
    final Peer member;
    final Runnable onDone;
    long from;
    long nonce;
    long firstRoot;
    long ownRoot;
    int emptyPages;

    Walk(Peer member, Runnable onDone) {
      this.member = member;
      this.onDone = onDone;
    }
  }

  private final Timers timers;
  private final RandomGenerator random;
  private final SwimStats stats;
  private final Table table;
  private final Outbox outbox;
  private final RepairQueue queue;
  private final TokenBucket walks = new TokenBucket(4, 2);

  /** When this node has last gone through the table with each root. */
  private final Map<Long, Long> walkedAt = new LinkedHashMap<>();

  private @Nullable Walk walk;

  TableRepair(EngineContext context, Table table, Outbox outbox) {
    this.timers = context.timers();
    this.random = context.random();
    this.stats = context.stats();
    this.table = table;
    this.outbox = outbox;
    this.queue = new RepairQueue(context, outbox);
  }

  /** Handles a root of a member that differs from this node's. */
  void differs(long now, Peer member, long root) {
    Long last = walkedAt.get(root);
    if (isIdle() && (last == null || now - last >= REPEAT_NANOS) && walks.take(now, 1)) {
      begin(now, member, () -> {});
    }
  }

  void begin(long now, Peer member, Runnable onDone) {
    walk = new Walk(member, onDone);
    askForNext(now, walk);
  }

  void requestReceived(long now, Peer member, TableRequest request) {
    queue.add(now, member, ANSWER, then -> answer(request, outbox.room(member) - PAGE_OVERHEAD));
  }

  /**
   * Handles the end of an answer. One that comes twice is normal, because requests are repeated.
   */
  void pageReceived(long now, Peer member, TablePage page) {
    Walk current = walk;
    if (current == null || !expects(member, page)) {
      return;
    }
    current.firstRoot = current.from == 0 ? page.sum() : current.firstRoot;
    if (page.sum() == table.root()) {
      walk = null;
      current.onDone.run();
    } else if (page.last() == -1) {
      endUnequal(now, current);
      queue.add(now, member, ROOT, then -> List.of(new TableRoot(table.name(), table.root())));
      current.onDone.run();
    } else if (current.ownRoot == table.root() && ++current.emptyPages > MOST_EMPTY_PAGES) {
      stats.drop(Drop.LIMIT);
      endUnequal(now, current);
    } else {
      current.from = page.last() + 1;
      askForNext(now, current);
    }
  }

  boolean isIdle() {
    return walk == null;
  }

  boolean expects(Peer member, TablePage page) {
    return walk != null && walk.member == member && walk.nonce == page.nonce();
  }

  private void endUnequal(long now, Walk ended) {
    walk = null;
    walkedAt.remove(ended.firstRoot);
    walkedAt.put(ended.firstRoot, now);
    if (walkedAt.size() > MOST_REMEMBERED) {
      walkedAt.remove(walkedAt.keySet().iterator().next());
    }
  }

  private void askForNext(long now, Walk current) {
    current.nonce = random.nextLong();
    current.ownRoot = table.root();
    List<Long> held =
        table.between(current.from, -1).keySet().stream().limit(Limits.TABLE_HASHES).toList();
    long to = held.size() < Limits.TABLE_HASHES ? -1 : held.get(held.size() - 1);
    ask(now, new TableRequest(table.name(), current.nonce, current.from, to, held), TRIES);
  }

  private void ask(long now, TableRequest request, int triesLeft) {
    if (walk == null || walk.nonce != request.nonce()) {
      return;
    }
    if (triesLeft == 0) {
      walk = null;
      return;
    }
    queue.add(now, walk.member, REQUEST, then -> List.of(request));
    timers.whileStaying(now + ANSWER_NANOS, then -> ask(then, request, triesLeft - 1));
  }

  private List<Message> answer(TableRequest request, int room) {
    List<Message> answer = new ArrayList<>();
    long last = request.to();
    int left = room;
    for (Map.Entry<Long, TableEntry> each :
        table.between(request.from(), request.to()).entrySet()) {
      if (!request.held().contains(each.getKey())) {
        left -= PacketWriter.sizeOf(each.getValue());
        if (left < 0 && !answer.isEmpty()) {
          last = each.getKey() - 1;
          break;
        }
        answer.add(each.getValue());
      }
    }
    answer.add(new TablePage(table.name(), request.nonce(), last, table.root()));
    return answer;
  }
}
