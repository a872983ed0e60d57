package io.gossip.swim.join;

import io.gossip.membership.Member;
import io.gossip.swim.Seed;
import io.gossip.swim.kernel.Alarm;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.Timers;
import io.gossip.swim.view.MembershipList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One source of seeds: when it is asked, and what it has answered. */
public final class SourceContact {

  /** What the lists of a source mean. */
  public enum Kind {
    /** They add to the configured seeds. */
    ADDS,
    /** They add to them, and a process that finds this node there must be listed itself. */
    MUTUAL,
    /** They take the place of the configured seeds. */
    REPLACES_CONFIGURED
  }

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

  /** The least time between two reads for joiners. */
  private static final long READ_PAUSE_NANOS = 250_000_000L;

  final ProcessSearch search;

  /** Whether a process that finds this node in the source must be in it itself. */
  final boolean isMutual;

  private final EntryCheck entries;
  private final Kernel kernel;
  private final SeedList seeds;
  private final String name;
  private final Requests requests;
  private final boolean replacesConfigured;
  private long pause;
  private final Alarm nextAsking;
  private long readAt = -READ_PAUSE_NANOS;
  private final Alarm nextRead;
  private final Set<Long> listed = new LinkedHashSet<>();
  private @Nullable String problem = "has not answered yet";

  SourceContact(
      Kernel kernel,
      SeedList seeds,
      ProcessSearch search,
      EntryCheck entries,
      String name,
      Requests requests,
      Kind kind) {
    this.entries = entries;
    this.isMutual = kind == Kind.MUTUAL;
    this.kernel = kernel;
    this.seeds = seeds;
    this.search = search;
    this.name = name;
    this.requests = requests;
    this.replacesConfigured = kind == Kind.REPLACES_CONFIGURED;
    this.nextAsking = kernel.timers.alarm(Timers.Scope.WHILE_STAYING, this::ask);
    this.nextRead =
        kernel.timers.alarm(
            Timers.Scope.WHILE_STAYING, _ -> requests.ask(kernel.list.self().member, true));
  }

  /** Asks now, and then with growing pauses. */
  void begin(long now) {
    pause = FIRST_PAUSE_NANOS;
    nextAsking.at(now);
  }

  private void ask(long now) {
    MembershipList list = kernel.list;
    pause = Math.min(pause, list.activeCount() == 1 ? ALONE_PAUSE_NANOS : MEMBER_PAUSE_NANOS);
    nextAsking.at(now + seeds.jittered(pause));
    requests.ask(list.self().member, pause <= ALONE_PAUSE_NANOS || seeds.isChosenToAsk());
    pause *= 2;
  }

  /** Reads the list once more, for a joiner that waits. */
  void readSoon(long now) {
    if (!nextRead.isSet()) {
      readAt = Math.max(now, readAt + READ_PAUSE_NANOS);
      nextRead.at(readAt);
    }
  }

  /**
   * Handles the list of the source.
   *
   * @param addresses the entries that name no process
   */
  public void listed(long now, List<Seed> addresses, List<ListedProcess> processes) {
    problem = null;
    listed.clear();
    processes.forEach(each -> listed.add(each.handle()));
    seeds.replace(now, replacesConfigured ? null : this, addresses);
    search.search(
        now, processes.stream().filter(each -> !entries.isWaiting(each.handle())).toList());
    if (isMutual) {
      entries.listed(now, this);
    }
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
    return listed.contains(kernel.list.self().handle);
  }

  /** Returns whether this source may rightly have led a process to this node. */
  boolean vouchesFor(long handle) {
    return isMutual ? listed.contains(handle) : listsThisNode();
  }

  /**
   * Returns why the source gives no list; {@code null} if it does, or the last one still counts.
   */
  @Nullable String problem() {
    return problem == null || replacesConfigured ? null : "Source " + name + ": " + problem;
  }
}
