package io.gossip.swim.view;

import io.gossip.wire.Update;
import java.util.Comparator;

/**
 * An update that this node passes on to other members.
 *
 * @param subject the handle of the member that it is about; stored here because the handle of a
 *     record has to be computed with a hash
 * @param size the bytes that it takes in a packet
 * @param transmissions how often it has been sent
 * @param sequence the number of its insertion; no two are equal
 * @param broadcast whether a broadcast has brought it, so that most members have it already
 */
record Rumor(
    Update update, long subject, int size, int transmissions, long sequence, boolean broadcast) {

  /** The sending order: fewest transmissions first, then the largest, then the oldest. */
  static final Comparator<Rumor> ORDER = Rumor::compare;

  Rumor(Update update, long subject, int size, long sequence) {
    this(update, subject, size, 0, sequence, false);
  }

  /**
   * Returns a search key that comes before all rumors with this number of transmissions that are no
   * larger than {@code size}.
   */
  static Rumor bound(Update any, int transmissions, int size) {
    return new Rumor(any, 0, size, transmissions, Long.MIN_VALUE, false);
  }

  Rumor asBroadcast() {
    return new Rumor(update, subject, size, transmissions, sequence, true);
  }

  Rumor toldOnceMore() {
    return new Rumor(update, subject, size, transmissions + 1, sequence, broadcast);
  }

  private static int compare(Rumor a, Rumor b) {
    int order = Integer.compare(a.transmissions, b.transmissions);
    if (order == 0) {
      order = Integer.compare(b.size, a.size);
    }
    return order != 0 ? order : Long.compare(a.sequence, b.sequence);
  }
}
