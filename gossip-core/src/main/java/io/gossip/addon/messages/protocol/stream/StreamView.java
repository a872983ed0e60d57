package io.gossip.addon.messages.protocol.stream;

import io.gossip.wire.ViewHash;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What membership tells the message streams, which run on another thread. It is not changed
 * afterwards.
 *
 * @param others the other members by handle, departed ones included
 * @param refused the handles of the members that the application refuses
 * @param isComplete whether this node can expect to know all listeners: it is neither joining nor
 *     cut off
 */
public record StreamView(
    StreamMember self, Map<Long, StreamMember> others, Set<Long> refused, boolean isComplete) {

  boolean isActive(long handle) {
    StreamMember other = others.get(handle);
    return other == null ? handle == self.handle() : other.isActive();
  }

  /**
   * Returns the listeners to which this node sends. They are ranked by a hash of both handles, so
   * that all get about equally many streams, and a new member changes few.
   */
  List<StreamMember> nearestListeners(int most) {
    return others.values().stream()
        .filter(other -> other.isActive() && StreamMember.listens(other.member()))
        .sorted(
            Comparator.comparingLong(other -> ViewHash.of(other.handle() ^ self.handle(), 0, 0)))
        .limit(most)
        .toList();
  }
}
