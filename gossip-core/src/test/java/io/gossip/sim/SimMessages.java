package io.gossip.sim;

import io.gossip.addon.messages.protocol.stream.Batch;
import io.gossip.addon.messages.protocol.stream.MemberWatch;
import io.gossip.addon.messages.protocol.stream.StreamMember;
import io.gossip.addon.messages.protocol.stream.StreamView;
import io.gossip.membership.NodeId;
import io.gossip.message.MissedMessages;
import io.gossip.swim.SwimReport.Phase;
import io.gossip.swim.engine.Swim;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The application of a simulated process, as far as it publishes and receives messages. It listens
 * if it starts with the state {@link #LISTENING}.
 */
public final class SimMessages implements MemberWatch.Owner {

  /** The initial state of a listener. */
  public static final Map<String, String> LISTENING = Map.of(StreamMember.LISTENS, "");

  private static final byte[] NAME = {'m'};

  final SimMessageStreams streams;
  final long startedAt;

  /** The index of the message that it expects next, by series. Its own messages count too. */
  final Map<MessageLedger.Series, Integer> next = new LinkedHashMap<>();

  private final SimWorld world;
  private final SimNode node;
  private final Map<Integer, Duration> arrivals = new LinkedHashMap<>();
  private final List<MissedMessages> missed = new ArrayList<>();
  private final List<Long> missedAt = new ArrayList<>();
  private final List<Boolean> held = new ArrayList<>();
  private MessageLedger.@Nullable Series series;
  private int published;

  SimMessages(SimWorld world, SimNode node, Swim swim) {
    this.world = world;
    this.node = node;
    this.startedAt = world.now();
    this.streams = new SimMessageStreams(world, node, this);
    swim.extend(host -> new MemberWatch(host, this));
  }

  /** Publishes a message of {@code bytes}, at least 4, unless the process leaves or is silent. */
  public void publish(int bytes) {
    node.call(
        "publish",
        (machine, now) ->
            machine.input(
                now,
                _ -> {
                  if (!node.isLeaving() && node.phase() != Phase.CONFLICT) {
                    published++;
                    streams.publish(view -> batchOf(bytes, view));
                  }
                }));
  }

  private Batch batchOf(int bytes, StreamView view) {
    long generation = view.self().member().generation();
    if (series == null || series.generation != generation) {
      series = new MessageLedger.Series(node, generation);
    }
    int number = world.ledger.add(series, world.now());
    arrived(number);
    Batch.Builder batch = new Batch.Builder();
    batch.add(NAME, ByteBuffer.allocate(bytes).putInt(number).array());
    return batch.build();
  }

  /** Returns when it got or published each message. The messages of a world are numbered from 0. */
  public Map<Integer, Duration> arrivals() {
    return arrivals;
  }

  /** Returns what it has reported as missed. */
  public List<MissedMessages> missed() {
    return missed;
  }

  /** Returns whether others hold its messages, in their order, as far as that is decided. */
  public List<Boolean> held() {
    return held;
  }

  boolean listens() {
    return node.spec().state().containsKey(StreamMember.LISTENS);
  }

  void arrived(int number) {
    world.ledger.checkArrival(this, number, world.now());
    arrivals.put(number, Duration.ofNanos(world.now()));
  }

  @Override
  public boolean usesMessages() {
    return published > 0 || listens();
  }

  @Override
  public void viewChanged(StreamView view) {
    streams.viewChanged(view);
  }

  @Override
  public void missed(MissedMessages report) {
    if (listens()) {
      world.ledger.checkCause(this, report);
      missed.add(report);
      missedAt.add(world.now());
    }
  }

  @Override
  public boolean awaitsListeners() {
    return held.size() < published && streams.mayHaveListeners();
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
