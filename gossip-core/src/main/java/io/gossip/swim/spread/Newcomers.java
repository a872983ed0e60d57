package io.gossip.swim.spread;

import io.gossip.swim.TokenBucket;
import io.gossip.swim.kernel.Alarm;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.Timers;
import io.gossip.swim.view.Peer;
import io.gossip.wire.Message;
import io.gossip.wire.Update;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Broadcasts the members that have joined through this node. The first ones are told at once; those
 * that follow closely share a broadcast.
 */
final class Newcomers {
  /**
   * A broadcast costs two packets for each member, so only a few follow each other without a pause.
   */
  private static final int TURNS_AT_ONCE = 3;

  private static final long PAUSE_NANOS = 200_000_000L;

  /** How long an additional seed waits for the broadcast of the first one. */
  private static final long FIRST_SEED_NANOS = PAUSE_NANOS + 100_000_000L;

  /** If there is no bandwidth for this long, the others have a newcomer from elsewhere. */
  private static final long MAX_DELAY_NANOS = 1_000_000_000L;

  private static final int MAX_WAITING = 1_024;

  private final Kernel kernel;
  private final Broadcasts broadcasts;
  private final UrgentNews urgentNews;

  /** The time from which each newcomer is to be broadcast, in the order of their joins. */
  private final Map<Peer, Long> waiting = new LinkedHashMap<>();

  private final TokenBucket turns = new TokenBucket(TURNS_AT_ONCE, 1e9 / PAUSE_NANOS);
  private long pauseEnd = Long.MIN_VALUE;
  private final Alarm nextTurn;

  Newcomers(Kernel kernel, Broadcasts broadcasts, UrgentNews urgentNews) {
    this.kernel = kernel;
    this.broadcasts = broadcasts;
    this.urgentNews = urgentNews;
    this.nextTurn = kernel.timers.alarm(Timers.Scope.WHILE_STAYING, this::timedOut);
  }

  void admitted(long now, Peer joiner, boolean asSeed, boolean isAdditional) {
    if (!asSeed && kernel.storm.isOn(now)) {
      return; // each of many members would make a broadcast for a single newcomer
    }
    if (urgentNews.isEnabled() && waiting.size() < MAX_WAITING) {
      long due = now + (isAdditional ? FIRST_SEED_NANOS : 1);
      waiting.put(joiner, due);
      arm(due);
    }
  }

  /** Notes the members that the broadcast of another seed has brought. */
  void cameByBroadcast(List<Message> packet) {
    for (int i = 0; i < packet.size() && !waiting.isEmpty(); i++) {
      if (packet.get(i) instanceof Update.Alive alive) {
        waiting.remove(kernel.list.subjectOf(alive));
      }
    }
  }

  private void arm(long earliest) {
    nextTurn.notAfter(Math.max(earliest, pauseEnd));
  }

  private void timedOut(long now) {

    waiting.values().removeIf(due -> now - due > MAX_DELAY_NANOS);
    waiting.keySet().removeIf(peer -> !peer.isActive() || kernel.list.find(peer.handle) != peer);
    broadcastDue(now);
    if (!waiting.isEmpty()) {
      arm(Collections.min(waiting.values()));
    }
  }

  private void broadcastDue(long now) {
    List<Update> updates = new ArrayList<>();
    waiting.forEach((peer, due) -> {
      if (due <= now) {
        addNews(peer, updates);
      }
    });
    if (updates.isEmpty()) {
      return;
    }
    turns.spend(now, 1);
    pauseEnd = Math.max(now + 1, turns.availableAt(now, 1));
    int sent = 0;
    while (sent < updates.size()) {
      int end = endOfPacket(updates, sent);
      if (!urgentNews.tryBroadcast(now, List.copyOf(updates.subList(sent, end)))) {
        break;
      }
      sent = end;
    }
    updates.subList(0, sent).forEach(update -> waiting.remove(kernel.list.subjectOf(update)));
  }

  private static void addNews(Peer newcomer, List<Update> updates) {
    updates.add(newcomer.alive());
    Update.State state = newcomer.newestState(0);
    if (state != null) {
      updates.add(state);
    }
  }

  /** A state stays in the packet of its record if it can, because it is useless before it. */
  private int endOfPacket(List<Update> updates, int first) {
    int end = first + broadcasts.countFitting(updates.subList(first, updates.size()));
    boolean splitsMember = end < updates.size() && updates.get(end) instanceof Update.State;
    return splitsMember && end - 1 > first ? end - 1 : end;
  }
}
