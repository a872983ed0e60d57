package io.gossip.swim.join;

import io.gossip.membership.Member;
import io.gossip.swim.Seed;
import io.gossip.swim.members.EngineContext;
import io.gossip.swim.members.MembershipList;
import io.gossip.swim.members.Peer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One source of seeds: when it is asked, and what it has answered. */
public final class SourceContact {

  /** The environment's side of a source. */
  public interface Requests {
    /**
     * Begins to write this node's entry.
     *
     * @param reads whether to read the list then, and to answer with a later input
     */
    void ask(Member self, boolean reads);
  }

  private static final long FIRST_PAUSE_NANOS = 500_000_000L;
  private static final long ALONE_PAUSE_NANOS = 4_000_000_000L;

  /** The time within which a node that is alone asks again, with the random part of the pause. */
  public static final long LONGEST_ALONE_PAUSE_NANOS = ALONE_PAUSE_NANOS * 3 / 2;

  /** No setting changes it, because entries expire. */
  private static final long MEMBER_PAUSE_NANOS = 30_000_000_000L;

  final ProcessSearch search;
  private final EngineContext context;
  private final SeedList seeds;
  private final String name;
  private final Requests requests;
  private final boolean replacesConfigured;
  private long pause;
  private long nextAt = Peer.NEVER;
  private boolean listsThisNode;
  private @Nullable String problem = "has not answered yet";

  SourceContact(
      EngineContext context,
      SeedList seeds,
      ProcessSearch search,
      String name,
      Requests requests,
      boolean replacesConfigured) {
    this.context = context;
    this.seeds = seeds;
    this.search = search;
    this.name = name;
    this.requests = requests;
    this.replacesConfigured = replacesConfigured;
  }

  /** Asks now, and then with growing pauses. */
  void begin(long now) {
    pause = FIRST_PAUSE_NANOS;
    askAt(now);
  }

  private void askAt(long due) {
    nextAt = due;
    context.timers().whileStaying(due, then -> ask(then, due));
  }

  private void ask(long now, long due) {
    if (due == nextAt) {
      MembershipList list = context.list();
      pause = Math.min(pause, list.activeCount() == 1 ? ALONE_PAUSE_NANOS : MEMBER_PAUSE_NANOS);
      askAt(now + seeds.jittered(pause));
      requests.ask(list.self().member, pause <= ALONE_PAUSE_NANOS || seeds.isChosenToAsk());
      pause *= 2;
    }
  }

  /**
   * Handles the list of the source.
   *
   * @param addresses the entries that name no process
   */
  public void listed(long now, List<Seed> addresses, List<ListedProcess> processes) {
    problem = null;
    listsThisNode =
        processes.stream().anyMatch(each -> each.handle() == context.list().self().handle);
    seeds.replace(now, replacesConfigured ? null : this, addresses);
    search.search(now, processes);
  }

  /** Handles a source that has given no list. Its addresses may go to another cluster meanwhile. */
  public void failed(long now, String reason) {
    problem = reason;
    seeds.replace(now, this, List.of());
  }

  /** Returns whether the source may know a member that this node has not joined. */
  boolean mayLeadToOthers() {
    return !replacesConfigured && !search.hasFoundNoProcess();
  }

  boolean listsThisNode() {
    return listsThisNode;
  }

  /**
   * Returns why the source gives no list; {@code null} if it does, or the last one still counts.
   */
  @Nullable String problem() {
    return problem == null || replacesConfigured ? null : "Source " + name + ": " + problem;
  }
}
