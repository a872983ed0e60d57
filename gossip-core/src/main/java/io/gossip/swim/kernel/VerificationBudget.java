package io.gossip.swim.kernel;

import io.gossip.swim.Misconduct;
import io.gossip.swim.Output;
import io.gossip.swim.SwimStats;
import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.TokenBucket;
import io.gossip.swim.view.PacketOrigin;
import io.gossip.swim.view.Peer;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Limits how many failed signature checks this node spends time on: a check costs it far more than
 * a false signature costs its sender. Packets of a source with too many failures are ignored for a
 * while.
 *
 * <p>Addresses can be forged. So packets whose origin is proven and packets whose origin is not are
 * two sources, even if they have the same address. All unproven sources also have a common limit,
 * which does not affect proven ones. An attacker that forges the addresses of all other members can
 * therefore make this node ignore their datagrams, but not their streams or their answers to its
 * own questions. These are enough to go on: a member that seems to have news is {@linkplain
 * #mayAskMember asked} for it, and views are compared {@linkplain #isExhaustedFor over a stream}.
 */
public final class VerificationBudget {

  /**
   * The failures that one source may have at once; the next constant is the number per second.
   * Honest sources have none.
   */
  static final int EACH = 16;

  private static final int EACH_PER_SECOND = 2;

  /**
   * The same for all unproven sources together. Their checks take a thirtieth of the time of one
   * core.
   */
  static final int ALL = 128;

  private static final int ALL_PER_SECOND = 50;

  /**
   * The questions per second to members that seem to have news. Each one brings the news of an
   * honest member.
   */
  private static final int ASKS_PER_SECOND = 16;

  private static final int MOST_SOURCES = 1_024;

  private final PacketOrigin source;
  private final SwimStats stats;
  private final Output output;

  /** The failures by source; the source that failed longest ago comes first. */
  private final Map<PacketOrigin.Key, TokenBucket> failures = new LinkedHashMap<>();

  private final TokenBucket unproven = new TokenBucket(ALL, ALL_PER_SECOND);
  private final TokenBucket mayAskMember = new TokenBucket(ASKS_PER_SECOND, ASKS_PER_SECOND);

  public VerificationBudget(PacketOrigin source, SwimStats stats, Output output) {
    this.source = source;
    this.stats = stats;
    this.output = output;
  }

  /** Records that a signature in the current packet is not from the member that it names. */
  public void recordFailure() {
    TokenBucket bucket = failures.remove(source.key());
    if (bucket == null) {
      bucket = new TokenBucket(EACH, EACH_PER_SECOND);
      if (failures.size() >= MOST_SOURCES) {
        Iterator<PacketOrigin.Key> oldest = failures.keySet().iterator();
        oldest.next();
        oldest.remove();
      }
    }
    failures.put(source.key(), bucket);
    bucket.spend(source.now(), 1);
    if (!source.key().proven()) {
      unproven.spend(source.now(), 1);
    }
  }

  /**
   * Returns whether the signatures of the current packet may be checked. If not, that is counted
   * and reported.
   */
  public boolean allowsCheck() {
    boolean lasts = !isSpent(source.now(), source.key());
    if (!lasts) {
      stats.drop(Drop.UNCHECKED);
      output.refused(source.proven(), Misconduct.UNCHECKED, "");
    }
    return lasts;
  }

  /**
   * Returns whether a member may be asked for what it seems to have said, so that its origin is
   * proven.
   */
  public boolean mayAskMember() {
    return source.proven() == null && mayAskMember.take(source.now(), 1);
  }

  /** Returns whether datagrams that seem to come from a member are ignored. */
  public boolean isExhaustedFor(long now, Peer member) {
    return isSpent(now, PacketOrigin.unprovenKey(member.address()));
  }

  private boolean isSpent(long now, PacketOrigin.Key key) {
    if (failures.isEmpty()) {
      return false;
    }
    TokenBucket own = failures.get(key);
    return (own != null && isEmpty(now, own)) || (!key.proven() && isEmpty(now, unproven));
  }

  private static boolean isEmpty(long now, TokenBucket bucket) {
    return bucket.availableAt(now, 1) > now;
  }
}
