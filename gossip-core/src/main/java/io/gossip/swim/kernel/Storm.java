package io.gossip.swim.kernel;

import io.gossip.swim.TokenBucket;
import io.gossip.wire.PacketWriter;
import io.gossip.wire.Update;

/**
 * Notices that more members start or change than rumors carry well. A rumor reaches each member a
 * dozen times. So in a storm, this node spreads no rumors of new members or of the state of others,
 * and fetches what it lacks instead. News of whether members are alive spreads as always.
 */
public final class Storm {
  private static final int NEWS_AT_ONCE = 16;
  private static final int NEWS_PER_SECOND = 16;

  /** Larger news counts several times. */
  private static final int BYTES_OF_ONE = 400;

  /** A storm lasts this much longer than its news, so that the last ones reach all members. */
  private static final long AFTERMATH_NANOS = 2_000_000_000L;

  private static final int STARTS_TOGETHER = 4;
  private static final long TOGETHER_MILLIS = 2_000;

  private final Kernel kernel;
  private final TokenBucket news = new TokenBucket(NEWS_AT_ONCE, NEWS_PER_SECOND);
  private long end = Long.MIN_VALUE;
  private int startedTogether;

  public Storm(Kernel kernel) {
    this.kernel = kernel;
  }

  public boolean isOn(long now) {
    return now < end;
  }

  /** Counts a new member or a new state, and returns whether to spread it as a rumor. */
  public boolean allowsRumor(long now, Update update) {
    int weight = 1 + PacketWriter.sizeOf(update) / BYTES_OF_ONE;
    if (!news.take(now, weight)) {
      begin(now);
    }
    return !isOn(now);
  }

  /**
   * Counts a new member, also one on the page of a join. If several have started together with this
   * node, more are on their way, and the seed's broadcasts would bring them late.
   *
   * @param wallMillis the time of day, in which generations count
   */
  public void memberAdded(long now, long wallMillis, long generation) {
    long own = kernel.list.self().member.generation();
    if (wallMillis - own < TOGETHER_MILLIS
        && Math.abs(generation - own) < TOGETHER_MILLIS
        && ++startedTogether == STARTS_TOGETHER) {
      begin(now);
    }
  }

  /** Begins a storm, or prolongs it. */
  public void begin(long now) {

    if (!isOn(now)) {
      kernel.rumors.removeUnlessUrgent(this::canBeFetched);
    }
    end = now + AFTERMATH_NANOS;
  }

  private boolean canBeFetched(Update update) {
    boolean isNewMember = update instanceof Update.Alive alive && alive.incarnation() == 0;
    return (isNewMember || update instanceof Update.State)
        && update.handle() != kernel.list.self().handle;
  }
}
