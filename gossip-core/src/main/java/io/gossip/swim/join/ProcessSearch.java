package io.gossip.swim.join;

import io.gossip.membership.Evidence;
import io.gossip.swim.Phrases;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.StreamPings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Joins the processes on a list that this node does not know: the list of a source, or the view of
 * a run that has failed. Most of them may have ended, and their addresses may belong to another
 * cluster. So each is pinged first, and asked only if that very process answers.
 */
final class ProcessSearch {

  /*
   * Pings go out in waves that grow until one is answered. The search goes on after a join:
   * nodes that start together may have formed several clusters, and a cut may have left two.
   */

  private static final int FIRST_WAVE = 3;
  private static final int LARGEST_WAVE = 24;
  private static final int MAX_UNDER_WAY = 96;
  private static final long WAVE_NANOS = 100_000_000L;
  private static final long CONNECT_NANOS = 1_000_000_000L;

  /** The pause after an answer, in which the join makes most other entries known. */
  private static final long JOIN_NANOS = 500_000_000L;

  /** The most entries of one list that are pinged by a node that has a cluster. */
  private static final int MAX_PINGS_OF_A_MEMBER = 16;

  private static final int MAX_REPORTED = 3;

  private final Kernel kernel;
  private final Joining joining;
  private final List<ListedProcess> waiting = new ArrayList<>();

  /** Those of the present pass. A new list must not keep the search from reaching its end. */
  private final Set<ListedProcess> tried = new LinkedHashSet<>();

  private final Map<ListedProcess, SeedContact> running = new LinkedHashMap<>();
  private final Map<ListedProcess, SeedContact> unreached = new LinkedHashMap<>();
  private int wave;
  private int underWay;
  private int answersToWave;
  private int pingsAsMember;
  private long pausedUntil;
  private boolean isSearching;
  private boolean hasSearchedAll;

  ProcessSearch(Kernel kernel, Joining joining) {
    this.kernel = kernel;
    this.joining = joining;
  }

  /** Goes on with this list in place of the last one. */
  void search(long now, List<ListedProcess> processes) {
    Set<ListedProcess> listed = new LinkedHashSet<>(processes);
    tried.retainAll(listed);
    running.keySet().retainAll(listed);
    unreached.keySet().retainAll(listed);
    listed.removeAll(tried);
    waiting.clear();
    waiting.addAll(listed);
    pingsAsMember = 0;
    if (!isSearching) {
      isSearching = true;
      wave = FIRST_WAVE;
      proceed(now);
    }
  }

  private void proceed(long now) {
    waiting.removeIf(each -> isKnown(each) || !joining.mayAsk(each.address()));
    if (waiting.isEmpty() && underWay == 0) {
      tried.clear();
      isSearching = false;
      hasSearchedAll = true;
      return;
    }
    if (now >= pausedUntil) {
      answersToWave = 0;
      for (int i = 0; i < wave && underWay < MAX_UNDER_WAY && !waiting.isEmpty(); i++) {
        ping(now, takeNext());
      }
      wave = Math.min(LARGEST_WAVE, 2 * wave);
    }
    kernel.timers.whileStaying(now + WAVE_NANOS, this::proceed);
  }

  /** A member takes every second entry by chance, so that all members together reach each one. */
  private ListedProcess takeNext() {
    if (kernel.list.activeCount() == 1) {
      return waiting.remove(0);
    }
    ListedProcess next =
        waiting.remove(pingsAsMember % 2 == 0 ? 0 : kernel.random.nextInt(waiting.size()));
    if (++pingsAsMember == MAX_PINGS_OF_A_MEMBER) {
      waiting.clear();
    }
    return next;
  }

  private void ping(long now, ListedProcess process) {
    tried.add(process);
    underWay++;
    long deadline = now + kernel.config.joinTimeout().toNanos();
    kernel.streamPings.ping(
        process.address(),
        kernel.random.nextLong(),
        process.handle(),
        now + CONNECT_NANOS,
        deadline,
        (then, outcome) -> {
          underWay--;
          pingEnded(then, process, outcome);
        });
  }

  private void pingEnded(long now, ListedProcess process, StreamPings.Outcome outcome) {
    SeedContact known = running.remove(process);
    unreached.remove(process);
    Evidence evidence = outcome.evidence();
    if (evidence == Evidence.WRONG_IDENTITY || isKnown(process)) {
      return;
    }
    SeedContact contact = known != null ? known : SeedContact.at(now, process.address());
    if (evidence == null) {
      running.put(process, contact);
      pausedUntil = now + JOIN_NANOS;
      wave = FIRST_WAVE;
      if (answersToWave++ < FIRST_WAVE) {
        joining.askListed(now, process, contact);
      }
    } else if (evidence == Evidence.REFUSED || !outcome.isHostThere()) {
      contact.failed(evidence == Evidence.REFUSED ? "connection refused" : "no connection");
      unreached.put(process, contact);
    } else {
      contact.failed(
          evidence == Evidence.UNRESPONSIVE ? "no answer" : Phrases.CLOSED + " without an answer");
      running.put(process, contact);
    }
  }

  /** Members that count as dead are left to {@code Reconnecting}. */
  private boolean isKnown(ListedProcess process) {
    return kernel.list.find(process.handle()) != null;
  }

  /** Returns whether all entries have been tried, and no process seems to run at any. */
  boolean hasFoundNoProcess() {
    return hasSearchedAll && running.keySet().stream().allMatch(this::isKnown);
  }

  /** Returns some of the entries that have not led to a member. */
  List<SeedContact> failures() {
    return Stream.concat(running.entrySet().stream(), unreached.entrySet().stream())
        .filter(each -> !isKnown(each.getKey()))
        .limit(MAX_REPORTED)
        .map(Map.Entry::getValue)
        .toList();
  }
}
