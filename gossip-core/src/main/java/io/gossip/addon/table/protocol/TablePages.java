package io.gossip.addon.table.protocol;

import io.gossip.addon.shared.RepairQueue;
import io.gossip.swim.TokenBucket;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;
import io.gossip.wire.Limits;
import io.gossip.wire.Message;
import io.gossip.wire.PacketWriter;
import io.gossip.wire.TableEntry;
import io.gossip.wire.TableMessage.TablePage;
import io.gossip.wire.TableMessage.TableRequest;
import io.gossip.wire.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Answers the requests of members for the entries that they lack. */
final class TablePages {
  private static final int OVERHEAD =
      PacketWriter.OVERHEAD + PacketWriter.sizeOf(new TablePage(TableName.SETTINGS, 0, 0, 0, true));
  private static final long NEXT_REQUEST_NANOS = 500_000_000L;

  /** The receiver of a frame checks all its signatures before it answers the next ping. */
  private static final int MOST_IN_FRAME = 64;

  /**
   * Enough for four newcomers with the largest table in each second, and for twice as many at once.
   */
  private static final int STREAM_BYTES_PER_SECOND = 1_600_000;

  private final TokenBucket streamed = TokenBucket.perSecond(STREAM_BYTES_PER_SECOND, 0);
  private final Table table;
  private final Kernel kernel;
  private final RepairQueue queue;
  private long neededUntil = Long.MIN_VALUE;

  TablePages(Kernel kernel, Table table) {
    this.kernel = kernel;

    this.table = table;
    this.queue = new RepairQueue(kernel);
  }

  void requested(long now, Peer member, TableRequest request, boolean isWhole) {
    queue.add(
        now,
        member,
        0,
        then -> answer(then, request, isWhole, kernel.outbox.room(member) - OVERHEAD));
  }

  /** Answers a request on a stream, and returns whether the budget for streams allowed that. */
  boolean requestedOnStream(long now, long stream, TableRequest request, boolean isWhole) {
    if (!streamed.has(now, 1)) {
      return false;
    }
    List<Message> page = answer(now, request, isWhole, Limits.FRAME_BYTES - OVERHEAD);
    streamed.spend(now, kernel.outbox.frameOutsideCap(stream, page));
    return true;
  }

  /** Returns whether a member is in the middle of this table, which may be the last copy. */
  boolean isNeeded(long now) {
    return now < neededUntil;
  }

  private List<Message> answer(long now, TableRequest request, boolean isWhole, int room) {
    List<Message> answer = new ArrayList<>();
    long last = request.to();
    int left = room;
    for (Map.Entry<Long, TableEntry> each :
        table.between(request.from(), request.to()).entrySet()) {
      if (!request.held().contains(each.getKey())) {
        left -= PacketWriter.sizeOf(each.getValue());
        if ((left < 0 && !answer.isEmpty()) || answer.size() == MOST_IN_FRAME) {
          last = each.getKey() - 1;
          neededUntil = now + NEXT_REQUEST_NANOS;
          break;
        }
        answer.add(each.getValue());
      }
    }
    answer.add(new TablePage(table.name(), request.nonce(), last, table.root(), isWhole));
    return answer;
  }
}
