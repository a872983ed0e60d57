package io.gossip.swim.join;

import io.gossip.membership.MemberStatus;
import io.gossip.swim.SwimStats.Counter;
import io.gossip.swim.TokenBucket;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;
import io.gossip.wire.JoinMessage.Page;
import io.gossip.wire.Message;
import io.gossip.wire.PacketWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the pages in which joining members get the view. A joiner gets the whole view as long as
 * this node's budget permits it. When a thousand nodes start at once, most get only a few members,
 * and learn the others from these by repair. So all members share the work that a seed would
 * otherwise do alone.
 */
final class Pages {

  private static final int PAGE_BYTES = 32 * 1024;

  /** Bytes of pages that a seed may send per second when many nodes start. */
  private static final int BYTES_PER_SECOND_OF_A_SEED = 100_000;

  /**
   * Bytes of pages that a seed may send at once, for the second in which a service is scaled out.
   */
  private static final int SEED_BURST_BYTES = 300_000;

  private static final int SEED_BURST_AT_START = 64_000;

  /**
   * Bytes of a page from a member that is not a seed. It sends small pages with pauses between
   * them.
   */
  private static final int SMALL_PAGE_BYTES = 4 * 1024;

  /**
   * Bytes of pages that a member that is not a seed may send per second. Joiners ask such a member
   * when a busy seed has named it, or when it runs at the address of a departed member. This is
   * three quarters of the most that a node sends, so that there is room for its news.
   */
  private static final int BYTES_PER_SECOND = 30_000;

  /**
   * The longest time for which a member that is not a seed sends pages. A joiner of 661aeba6 waits
   * for five seconds, and repair brings the rest.
   */
  private static final long LONGEST_NANOS = 4_000_000_000L;

  /**
   * The longest wait for a first page. A joiner that would wait longer is sent to another member.
   */
  private static final long SOON_NANOS = 100_000_000L;

  private static final int SAMPLE = 8;
  private static final int USUAL_MEMBER_BYTES = 64;

  private final SeedList seeds;
  private final Kernel kernel;
  private final TokenBucket seedBudget =
      new TokenBucket(SEED_BURST_BYTES, BYTES_PER_SECOND_OF_A_SEED);
  private final TokenBucket budget = new TokenBucket(SMALL_PAGE_BYTES, BYTES_PER_SECOND);
  private long paged;
  private long bytesPaged;

  Pages(Kernel kernel, SeedList seeds) {
    this.kernel = kernel;
    this.seeds = seeds;
  }

  /** Starts with a small budget, because a thousand other nodes may start together with a seed. */
  void begin(long now) {
    seedBudget.spend(now, SEED_BURST_BYTES - SEED_BURST_AT_START);
  }

  /** Returns whether this node is a seed, whose pages do not count against the bandwidth cap. */
  boolean isSeed() {
    return seeds.isSeed();
  }

  /** Returns whether one more joiner can get its first page soon. A seed accepts it in any case. */
  boolean hasRoom(long now) {
    return seeds.isSeed() || budget.availableAt(now, 0) <= now + SOON_NANOS;
  }

  /** Returns whether there is room to send one more joiner the whole view. */
  boolean hasRoomForWholeView(long now) {
    long each = paged == 0 ? USUAL_MEMBER_BYTES : bytesPaged / paged;
    double least = seeds.isSeed() ? (double) (each * kernel.list.activeCount()) : SMALL_PAGE_BYTES;
    boolean whole = budget().availableAt(now, least) <= now;
    if (!whole) {
      kernel.stats.add(Counter.JOINERS_SAMPLED);
    }
    return whole;
  }

  /**
   * The budget of a seed if this node is one of its own seeds. Then the other members probably have
   * it as a seed too.
   */
  private TokenBucket budget() {
    return seeds.isSeed() ? seedBudget : budget;
  }

  /**
   * The time at which the next page of a whole view may be sent. A seed sends all pages at once,
   * because its budget was checked for the whole view.
   */
  long nextAt(long now) {
    return seeds.isSeed() ? now : budget.availableAt(now, SMALL_PAGE_BYTES);
  }

  /**
   * Returns the next page, and takes its size from the budget.
   *
   * @param after the handle of the last member of the previous page
   * @param since when the joiner asked for the first page
   */
  List<Message> page(long now, long after, long since) {
    int most = seeds.isSeed() ? PAGE_BYTES : SMALL_PAGE_BYTES;
    boolean isLast = !seeds.isSeed() && now - since >= LONGEST_NANOS;
    List<Message> page = new ArrayList<>();
    int bytes = 0;
    long last = after;
    boolean more = false;
    for (Peer peer : kernel.list.kept(after)) {
      if (!peer.isActive()) {
        continue;
      }
      if (bytes >= most) {
        more = !isLast;
        break;
      }
      bytes += add(peer, page);
      last = peer.handle;
    }
    page.add(0, new Page(more ? last : 0));
    budget().spend(now, bytes);
    return page;
  }

  /** Returns a few random members as the only page. */
  List<Message> sample(long now) {
    List<Message> page = new ArrayList<>();
    page.add(new Page(0));
    int bytes = add(kernel.list.self(), page);
    List<Peer> some = kernel.selector.pick(SAMPLE, peer -> peer.status() == MemberStatus.ALIVE);
    for (int i = 0; i < some.size() && bytes < PAGE_BYTES; i++) {
      bytes += add(some.get(i), page);
    }
    budget().spend(now, bytes);
    return page;
  }

  private int add(Peer peer, List<Message> page) {
    int before = page.size();
    peer.addRecordTo(0, Peer.STATE_RUMOR_BYTES, page);
    int bytes = 0;
    for (int i = before; i < page.size(); i++) {
      bytes += PacketWriter.sizeOf(page.get(i));
    }
    paged++;
    bytesPaged += bytes;
    return bytes;
  }
}
