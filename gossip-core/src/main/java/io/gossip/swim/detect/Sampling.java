package io.gossip.swim.detect;

import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.Requests;
import io.gossip.swim.view.Peer;
import org.jspecify.annotations.Nullable;

/**
 * Measures how fast changes of this node's own state reach other members. After each change it asks
 * a few members which version they hold. Without these questions {@code Convergence} could only
 * wait for packets that come anyway. The pings carry no news, so they do not deliver the change
 * that they ask about.
 *
 * <p>After each change two members are asked, chosen at random from all members, one early and one
 * late. The times double, beginning with 1/64 of the gossip interval, and {@link #STEPS} / 2
 * changes cover all of them. Changes that arrive later are seen in the pings of other members.
 */
final class Sampling {

  private static final int QUESTIONS = 2;
  private static final int STEPS = 6;
  private static final int FIRST_SHARE = 64; // the first time is 1/64 of the gossip interval

  private final Kernel kernel;
  private final long first;
  private long version;
  private int turn;

  Sampling(Kernel kernel) {
    this.kernel = kernel;
    this.first = Math.max(1, kernel.config.gossipInterval().toNanos() / FIRST_SHARE);
  }

  /**
   * Plans the questions about a change of this node's state. Questions about earlier changes are no
   * longer asked.
   */
  void begin(long now) {
    version = kernel.list.self().state.version();
    long changed = version;
    for (int i = 0; i < QUESTIONS; i++) {
      long from = first << (turn + i * STEPS / QUESTIONS);
      kernel.timers.whileStaying(
          now + from + kernel.random.nextLong(from), then -> ask(then, changed));
    }
    turn = (turn + 1) % (STEPS / QUESTIONS);
  }

  /** Asks a random member which version it holds, unless the state has changed again since. */
  private void ask(long now, long askedVersion) {
    Peer member = askedVersion == version ? randomMember() : null;
    if (member != null && kernel.outbox.hasRoom(now)) {
      long deadline = now + kernel.config.probeInterval().toNanos();
      kernel.requests.ping(now, member, deadline, _ -> Requests.Result.SAMPLE);
    }
  }

  private @Nullable Peer randomMember() {
    int others = kernel.list.activeCount() - 1;
    if (others < 1) {
      return null;
    }
    Peer drawn = kernel.list.active(kernel.random.nextInt(others));
    return drawn == kernel.list.self()
        ? kernel.list.active(others)
        : drawn; // the last one is never drawn
  }
}
