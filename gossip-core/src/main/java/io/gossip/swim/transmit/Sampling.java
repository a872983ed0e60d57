package io.gossip.swim.transmit;

import io.gossip.swim.members.EngineContext;
import io.gossip.swim.members.MembershipList;
import io.gossip.swim.members.Peer;
import io.gossip.swim.members.PendingPings;
import io.gossip.swim.members.Timers;
import io.gossip.wire.ProbeMessage.Ping;
import java.util.random.RandomGenerator;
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
public final class Sampling implements PendingPings.Sender {

  private static final int QUESTIONS = 2;
  private static final int STEPS = 6;
  private static final int FIRST_SHARE = 64; // the first time is 1/64 of the gossip interval

  private final MembershipList list;
  private final Outbox outbox;
  private final Timers timers;
  private final PendingPings pings;
  private final RandomGenerator random;
  private final long first;
  private final long[] nonces = new long[QUESTIONS];
  private final @Nullable Peer[] asked = new @Nullable Peer[QUESTIONS];
  private long version;
  private int turn;

  public Sampling(EngineContext context, Outbox outbox) {
    this.list = context.list();
    this.outbox = outbox;
    this.timers = context.timers();
    this.pings = context.pings();
    this.random = context.random();
    this.first = Math.max(1, context.config().gossipInterval().toNanos() / FIRST_SHARE);
  }

  /**
   * Plans the questions about a change of this node's state. Questions about earlier changes are no
   * longer asked.
   */
  public void begin(long now) {
    version = list.self().state.version();
    long changed = version;
    for (int i = 0; i < QUESTIONS; i++) {
      int question = i;
      long from = first << (turn + question * STEPS / QUESTIONS);
      timers.whileStaying(now + from + random.nextLong(from), then -> ask(then, changed, question));
    }
    turn = (turn + 1) % (STEPS / QUESTIONS);
  }

  /** Asks a random member which version it holds, unless the state has changed again since. */
  void ask(long now, long askedVersion, int question) {
    Peer member = askedVersion == version ? randomMember() : null;
    if (member == null || !outbox.hasRoom(now)) {
      return;
    }
    pings.remove(nonces[question]);
    nonces[question] = random.nextLong();
    pings.add(nonces[question], this);
    asked[question] = member;
    outbox.sendBare(now, member.address(), new Ping(nonces[question], member.handle));
  }

  private @Nullable Peer randomMember() {
    int others = list.activeCount() - 1;
    if (others < 1) {
      return null;
    }
    Peer drawn = list.active(random.nextInt(others));
    return drawn == list.self() ? list.active(others) : drawn; // the last one is never drawn
  }

  @Override
  public PendingPings.Result acked(long now, PendingPings.Answer answer) {
    for (int question = 0; question < QUESTIONS; question++) {
      if (nonces[question] == answer.nonce()
          && answer.member() != null
          && asked[question] == answer.member()) {
        asked[question] = null;
        return PendingPings.Result.SAMPLE;
      }
    }
    return PendingPings.Result.UNEXPECTED;
  }
}
