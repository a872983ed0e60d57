package io.gossip.spring.actuate;

import io.gossip.GossipNode;
import io.gossip.netty.Refusals;
import io.gossip.netty.ShellStats;
import io.gossip.swim.SwimStats.Drop;
import io.gossip.wire.MessageType;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Meters for messages, refusals and failures: one for each constant of the enum that counts them.
 */
final class TrafficMeters {

  static final String DROPPED = "Packets and messages not used, by reason";

  private TrafficMeters() {}

  static void bind(GossipNode node, MeterRegistry registry) {
    Stream.of(MessageType.values())
        .collect(Collectors.groupingBy(TrafficMeters::kind))
        .forEach((kind, types) -> {
          message(
              node,
              registry,
              "sent",
              kind,
              n -> types.stream().mapToLong(n.totalStats()::sent).sum());
          message(
              node,
              registry,
              "received",
              kind,
              n -> types.stream().mapToLong(n.totalStats()::received).sum());
        });
    for (Drop reason : Drop.values()) {
      FunctionCounter.builder("gossip.messages.dropped", node, n -> n.totalStats().dropped(reason))
          .description(DROPPED)
          .tag("reason", tag(reason))
          .register(registry);
    }
    for (Refusals.Reason reason : Refusals.Reason.values()) {
      FunctionCounter.builder("gossip.refused", node, n -> n.protection().refusals().count(reason))
          .description("Packets and connections refused, by reason")
          .tag("reason", tag(reason))
          .register(registry);
    }
    for (ShellStats.Counter event : ShellStats.Counter.values()) {
      shell(node, registry, event);
    }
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

  private static void message(
      GossipNode node,
      MeterRegistry registry,
      String direction,
      String kind,
      ToDoubleFunction<GossipNode> count) {
    FunctionCounter.builder("gossip.messages", node, count)
        .description("Messages in packets, by type")
        .tag("direction", direction)
        .tag("type", kind)
        .register(registry);
  }

  private static void shell(GossipNode node, MeterRegistry registry, ShellStats.Counter event) {
    FunctionCounter.Builder<GossipNode> meter =
        switch (event) {
          case EVENTS_DROPPED ->
              counter(
                  node,
                  event,
                  "gossip.events.dropped",
                  "Events dropped because a listener was slow; it continues with the current view");
          case LISTENER_FAILURES ->
              counter(
                  node,
                  event,
                  "gossip.listeners.failed",
                  "Exceptions thrown by listeners of the node");
          case ENGINE_FAULTS ->
              counter(
                  node,
                  event,
                  "gossip.engine.faults",
                  "Exceptions thrown by the state machine; each is a bug");
          default ->
              counter(
                      node,
                      event,
                      "gossip.transport.events",
                      "Events of datagrams, connections and name look-ups, by kind")
                  .tag("event", tag(event));
        };
    meter.register(registry);
  }

  private static FunctionCounter.Builder<GossipNode> counter(
      GossipNode node, ShellStats.Counter event, String name, String description) {
    return FunctionCounter.builder(name, node, n -> n.shellStats().count(event))
        .description(description);
  }

  /** Returns a constant as the value of a tag. */
  static String tag(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
