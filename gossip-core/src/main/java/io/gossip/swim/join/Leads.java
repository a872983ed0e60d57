package io.gossip.swim.join;

import io.gossip.swim.kernel.Alarm;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The addresses at which this node is going to ask to join, each with the time of its next try. */
final class Leads {

  /** Further addresses are asked the next time. */
  private static final int MAX_WAITING = 1_024;

  private record Waiting(Lead lead, long notBefore) {}

  private final Map<InetSocketAddress, Waiting> waiting = new LinkedHashMap<>();

  void add(Lead lead, long notBefore) {
    if (waiting.size() < MAX_WAITING) {
      waiting.putIfAbsent(lead.address(), new Waiting(lead, notBefore));
    }
  }

  boolean has(InetSocketAddress address) {
    return waiting.containsKey(address);
  }

  /** Removes the due lead that has waited longest; {@code null} if none is due. */
  @Nullable Lead takeDue(long now) {
    for (Waiting each : waiting.values()) {
      if (each.notBefore <= now) {
        waiting.remove(each.lead.address());
        return each.lead;
      }
    }
    return null;
  }

  /** Returns the time of the next try; {@link Alarm#NEVER} if there is no lead. */
  long nextTry() {
    return waiting.values().stream().mapToLong(Waiting::notBefore).min().orElse(Alarm.NEVER);
  }
}
