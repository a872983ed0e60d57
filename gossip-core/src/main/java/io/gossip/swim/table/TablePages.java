package io.gossip.swim.table;

import io.gossip.swim.Table;
import io.gossip.swim.journal.RepairQueue;
import io.gossip.swim.members.EngineContext;
import io.gossip.swim.members.Peer;
import io.gossip.swim.transmit.Outbox;
import io.gossip.wire.Message;
import io.gossip.wire.Message.TablePage;
import io.gossip.wire.Message.TableRequest;
import io.gossip.wire.PacketWriter;
import io.gossip.wire.TableEntry;
import io.gossip.wire.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Answers the requests of members for the entries that they lack. */
final class TablePages {
  private static final int OVERHEAD =
      PacketWriter.OVERHEAD + PacketWriter.sizeOf(new TablePage(TableName.SETTINGS, 0, 0, 0, true));
  private static final long NEXT_REQUEST_NANOS = 500_000_000L;

  private final Table table;
  private final Outbox outbox;
  private final RepairQueue queue;
  private long neededUntil = Long.MIN_VALUE;

  TablePages(EngineContext context, Table table, Outbox outbox) {

    this.table = table;
    this.outbox = outbox;
    this.queue = new RepairQueue(context, outbox);
  }

  void requested(long now, Peer member, TableRequest request, boolean isWhole) {
    queue.add(
        now, member, 0, then -> answer(then, request, isWhole, outbox.room(member) - OVERHEAD));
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
        if (left < 0 && !answer.isEmpty()) {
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
