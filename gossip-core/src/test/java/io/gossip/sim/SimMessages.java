package io.gossip.sim;

import io.gossip.addon.messages.protocol.journal.MessageOutput;
import io.gossip.addon.messages.protocol.journal.MessageQuota;
import io.gossip.addon.messages.protocol.journal.Messaging;
import io.gossip.membership.NodeId;
import io.gossip.message.MissedMessages;
import io.gossip.message.ReceivedMessage;
import io.gossip.swim.SwimReport;
import io.gossip.swim.engine.Swim;
import io.gossip.wire.Message;
import io.gossip.wire.Protocol;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The application of a simulated process, as far as it publishes and receives messages. */
public final class SimMessages implements MessageOutput {

  private static final String NAME = "m";

  private final SimWorld world;
  private final SimNode node;
  private final Messaging protocol;
  private final MessageQuota quota;
  private final Map<Integer, Duration> arrivals = new LinkedHashMap<>();
  private final List<MissedMessages> missed = new ArrayList<>();
  private final List<Long> missedAt = new ArrayList<>();
  private final Map<Long, Boolean> held = new LinkedHashMap<>();
  private MessageLedger.@Nullable Series series;
  private int refused;

  final long startedAt;

  /** The index of the message that it expects next, by series. */
  final Map<MessageLedger.Series, Integer> next = new LinkedHashMap<>();

  SimMessages(SimWorld world, SimNode node, Swim swim) {
    this.world = world;
    this.node = node;
    this.protocol = swim.extend(host -> new Messaging(host, this));
    this.quota = new MessageQuota(node.spec().config());
    this.startedAt = world.now();
  }

  /** Publishes a message of so many bytes, at least 5, unless it is refused. */
  public void publish(int bytes) {
    node.call(
        "publish",
        (machine, now) -> {
          if (!isCapable()
              || node.isLeaving()
              || node.phase() == SwimReport.Phase.CONFLICT
              || quota.take(now, bytes, node.view().members().size()) > 0) {
            refused++;
            machine.noticePause(now); // as every input does

            return;
          }
          if (series == null || series.generation != node.self().generation()) {
            series = new MessageLedger.Series(node);
          }
          int number = world.ledger.add(series, world.now());
          machine.input(
              now,
              then ->
                  protocol.publish(
                      then,
                      number,
                      NAME,
                      ByteBuffer.allocate(bytes - NAME.length()).putInt(number).array()));
        });
  }

  /** Returns when it got each message. The messages of a world are numbered from 0. */
  public Map<Integer, Duration> arrivals() {
    return arrivals;
  }

  /** Returns what it has reported as missed. */
  public List<MissedMessages> missed() {
    return missed;
  }

  /** Returns whether others hold its messages, by number, as far as that is decided. */
  public Map<Long, Boolean> held() {
    return held;
  }

  @Override
  public void held(long ticket, boolean isHeld) {
    held.put(ticket, isHeld);
  }

  /** Returns how many of its messages were refused. */
  public int refused() {
    return refused;
  }

  boolean isCapable() {
    return Protocol.hasBroadcasts(node.self().protocol());
  }

  long root() {
    return protocol.journals.root();
  }

  List<Message.JournalVersion> versions() {
    return protocol.journals.versions(0, -1);
  }

  @Override
  public void received(ReceivedMessage message) {
    int number =
        message.payload().length < Integer.BYTES ? -1 : ByteBuffer.wrap(message.payload()).getInt();
    world.ledger.checkArrival(this, number, world.now());
    arrivals.put(number, Duration.ofNanos(world.now()));
    quota.received(node.loop().localNow(), message);
  }

  @Override
  public void missed(MissedMessages report) {
    world.ledger.checkCause(this, report);
    missed.add(report);
    missedAt.add(world.now());
  }

  boolean hasReportedSince(long time, NodeId publisher) {
    for (int i = 0; i < missed.size(); i++) {
      NodeId named = missed.get(i).publisher();
      if (missedAt.get(i) >= time && (named == null || named.equals(publisher))) {
        return true;
      }
    }
    return false;
  }

  @Override
  public String toString() {
    return node.toString();
  }
}
