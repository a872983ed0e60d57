package io.gossip.spring.actuate;

import io.gossip.GossipNode;
import io.gossip.netty.Refusals;
import io.gossip.netty.ShellStats;
import io.gossip.swim.SwimStats;
import io.gossip.swim.SwimStats.Drop;
import io.gossip.wire.MessageType;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Tags;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The counters of messages, of what is dropped or refused, and of the transport. */
final class TrafficMeters {

  static final String DROPPED = "Packets and messages not used, by reason";

  /** An alert counts a single burst of these, which a new series would hide. */
  private static final Set<Refusals.Reason> ATTACKS =
      EnumSet.of(
          Refusals.Reason.FORGED,
          Refusals.Reason.REPLAYED,
          Refusals.Reason.UNSIGNED,
          Refusals.Reason.ACCUSER);

  private final GossipNode node;
  private final RareCounters counters;
  private final boolean hasAllSeries;

  private TrafficMeters(GossipNode node, RareCounters counters, boolean hasAllSeries) {
    this.node = node;
    this.counters = counters;
    this.hasAllSeries = hasAllSeries;
  }

  static void bind(GossipNode node, RareCounters counters, boolean hasAllSeries) {
    TrafficMeters meters = new TrafficMeters(node, counters, hasAllSeries);
    Stream.of(MessageType.values())
        .collect(Collectors.groupingBy(TrafficMeters::kind))
        .forEach(meters::messages);
    for (Drop reason : Drop.values()) {
      meters.add(
          "gossip.messages.dropped",
          DROPPED,
          Tags.of("reason", tag(reason)),
          n -> n.totalStats().dropped(reason),
          false);
    }
    for (Refusals.Reason reason : Refusals.Reason.values()) {
      meters.add(
          "gossip.refused",
          "Packets and connections refused, by reason",
          Tags.of("reason", tag(reason)),
          n -> n.protection().refusals().count(reason),
          ATTACKS.contains(reason));
    }
    for (ShellStats.Counter event : ShellStats.Counter.values()) {
      meters.shell(event);
    }
  }

  static String tag(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** The types beyond membership share one tag for each mechanism, so that there are few series. */
  private static String kind(MessageType type) {
    if (type.code() >= MessageType.LEASE_ENTRY.code()) {
      return "table"; // most applications never have leases or requests for a status
    }
    if (type == MessageType.VIEW_FILTER || type == MessageType.UNREACHABLE_ZONE) {
      return tag(MessageType.DIGEST); // these describe a view too
    }
    return type.code() < MessageType.RANGE.code() ? tag(type) : tag(type).split("-", 2)[0];
  }

  private void messages(String kind, List<MessageType> types) {
    for (boolean isSent : new boolean[] {true, false}) {
      add(
          "gossip.messages",
          "Messages in packets, by type",
          Tags.of("direction", isSent ? "sent" : "received", "type", kind),
          n -> {
            SwimStats stats = n.totalStats();
            long sum = 0;
            for (MessageType type : types) {
              sum += isSent ? stats.sent(type) : stats.received(type);
            }
            return sum;
          },
          types.contains(MessageType.PING));
    }
  }

  private void shell(ShellStats.Counter event) {
    ToLongFunction<GossipNode> count = n -> n.shellStats().count(event);
    switch (event) {
      case EVENTS_DROPPED ->
          add(
              "gossip.events.dropped",
              "Events dropped because a listener was slow; it continues with the current view",
              Tags.empty(),
              count,
              true);
      case LISTENER_FAILURES ->
          add(
              "gossip.listeners.failed",
              "Exceptions thrown by listeners of the node",
              Tags.empty(),
              count,
              true);
      case ENGINE_FAULTS ->
          add(
              "gossip.engine.faults",
              "Exceptions thrown by the state machine; each is a bug",
              Tags.empty(),
              count,
              true);
      default ->
          add(
              "gossip.transport.events",
              "Events of datagrams, connections and name lookups, by kind",
              Tags.of("event", tag(event)),
              count,
              event == ShellStats.Counter.STREAMS_OPENED);
    }
  }

  private void add(
      String name,
      String description,
      Tags tags,
      ToLongFunction<GossipNode> count,
      boolean isUsual) {
    counters.add(
        FunctionCounter.builder(name, node, count::applyAsLong).description(description).tags(tags),
        () -> count.applyAsLong(node),
        isUsual || hasAllSeries);
  }
}
