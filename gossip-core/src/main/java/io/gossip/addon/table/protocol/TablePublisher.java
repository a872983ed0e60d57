package io.gossip.addon.table.protocol;

import io.gossip.swim.SwimReport.Phase;
import io.gossip.swim.detect.LocalMember;
import io.gossip.swim.kernel.Alarm;
import io.gossip.swim.kernel.BandwidthShares;
import io.gossip.swim.kernel.BandwidthShares.Share;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.Timers;
import io.gossip.swim.spread.Broadcast;
import io.gossip.swim.spread.Broadcasts;
import io.gossip.swim.spread.News;
import io.gossip.swim.view.Peer;
import io.gossip.wire.TableEntry;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Broadcasts the writes of this node until other members hold them. Its caller bounds the open
 * tickets.
 */
final class TablePublisher {
  private static final int HOLDERS = 2;
  private static final int MOST_IN_PACKET = 64;
  private static final long REPEAT_NANOS = 1_000_000_000L;
  private static final long GIVE_UP_NANOS = 10_000_000_000L;

  /** A write, with the members that are known to hold each key that still has too few. */
  private record Unconfirmed(long since, Map<String, Set<Peer>> holders) {}

  private final LocalMember self;
  private final Table table;
  private final TableOutput output;
  private final Broadcasts broadcasts;
  private final Set<String> unsent = new LinkedHashSet<>();
  private final Map<Long, Unconfirmed> unconfirmed = new LinkedHashMap<>();
  private @Nullable Broadcast last;
  private final Alarm sending;
  private final Alarm repetition;

  TablePublisher(
      Kernel kernel, LocalMember self, Table table, TableOutput output, Broadcasts broadcasts) {
    this.self = self;
    this.table = table;
    this.output = output;
    this.broadcasts = broadcasts;
    this.sending = kernel.timers.alarm(Timers.Scope.WHILE_MEMBER, this::send);
    this.repetition = kernel.timers.alarm(Timers.Scope.ALWAYS, this::repeat);
  }

  void publish(long now, long ticket, List<TableEntry> entries) {
    if (entries.isEmpty() || isAlone()) {
      output.held(ticket, true);
      return;
    }
    Unconfirmed write = new Unconfirmed(now, new LinkedHashMap<>());
    entries.forEach(entry -> write.holders.put(entry.key(), new LinkedHashSet<>()));
    unconfirmed.put(ticket, write);
    unsent.addAll(write.holders.keySet());
    repetition.notAfter(now + REPEAT_NANOS);
    if (!sending.isSet() && !self.isInConflict()) {
      send(now);
    }
  }

  /** Notes that a member has the same table. */
  void confirmAll(Peer member) {
    new LinkedHashMap<>(unconfirmed)
        .forEach((ticket, write) -> confirm(ticket, member, List.copyOf(write.holders.keySet())));
  }

  /** Sends what has waited for a receiver or for bandwidth. */
  void resume(long now) {
    if (!unsent.isEmpty() && broadcasts.receivers() > 0) {
      sending.notAfter(now + BandwidthShares.RETRY_NANOS);
    }
  }

  /** Returns whether writes could be lost if this node stopped now. */
  boolean isNeeded() {
    return !unconfirmed.isEmpty() && broadcasts.receivers() > 0;
  }

  /**
   * Returns whether there is no other member that could hold a table, and none is being looked for.
   */
  private boolean isAlone() {
    return broadcasts.receivers() == 0
        && (self.phase() == Phase.ALONE || self.phase() == Phase.JOINED);
  }

  private void repeat(long now) {
    new LinkedHashMap<>(unconfirmed)
        .forEach((ticket, write) -> {
          if (now - write.since >= GIVE_UP_NANOS) {
            unconfirmed.remove(ticket);
            output.held(ticket, false);
          } else if (now - write.since >= REPEAT_NANOS) {
            write.holders.keySet().forEach(unsent::add);
          }
        });
    unsent.removeIf(key -> table.find(key) == null);
    if (!unconfirmed.isEmpty()) {
      repetition.at(now + REPEAT_NANOS);
    }
  }

  private void send(long now) {

    unsent.removeIf(key -> table.find(key) == null);
    while (!unsent.isEmpty()
        && broadcasts.receivers() > 0
        && (last == null || !last.lacksBandwidth())) {
      List<TableEntry> next =
          unsent.stream()
              .limit(MOST_IN_PACKET)
              .map(key -> Objects.requireNonNull(table.find(key)))
              .toList();
      List<TableEntry> batch = next.subList(0, broadcasts.countFitting(next));
      News news = new News(Share.URGENT_DATA, then -> batch);
      if (!broadcasts.hasRoomFor(now, news)) {
        return;
      }
      List<String> keys = batch.stream().map(TableEntry::key).toList();
      List<Long> tickets = List.copyOf(unconfirmed.keySet());
      keys.forEach(unsent::remove);
      last = broadcasts.begin(now, news, 0);
      last.onAnswer(member -> tickets.forEach(ticket -> confirm(ticket, member, keys)));
    }
  }

  private void confirm(long ticket, Peer member, List<String> keys) {
    Unconfirmed write = unconfirmed.get(ticket);
    if (write == null) {
      return;
    }
    for (String key : keys) {
      Set<Peer> holders = write.holders.get(key);
      if (holders != null) {
        holders.add(member);
        if (holders.size() >= Math.min(HOLDERS, broadcasts.receivers())) {
          write.holders.remove(key);
        }
      }
    }
    if (write.holders.isEmpty()) {
      unconfirmed.remove(ticket);
      output.held(ticket, true);
    }
  }
}
