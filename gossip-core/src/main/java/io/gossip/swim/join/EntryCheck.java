package io.gossip.swim.join;

import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.RecentKeys;
import io.gossip.wire.JoinMessage.Join;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Lets a joiner that has found this node in a source wait until this node has found the joiner
 * there too. Otherwise a copy of the source would lead another environment into this cluster.
 */
final class EntryCheck {

  /** It leaves time to answer within the timeout of a join. */
  private static final long WAIT_NANOS = 3_000_000_000L;

  /** The first list may have been read before the joiner wrote its entry. */
  private static final int LISTS = 2;

  private static final int MAX_WAITING = 256;
  private static final int MAX_EXEMPT = 4_096;

  /** What happens to a joiner at the end of its wait. */
  interface Outcome {
    void decided(long now, boolean isListed);
  }

  private static final class Waiting {
    final long handle;
    final Outcome outcome;
    int lists;

    Waiting(long handle, Outcome outcome) {
      this.handle = handle;
      this.outcome = outcome;
    }
  }

  private final Kernel kernel;
  private final List<SourceContact> sources;
  private final Proofs proofs;
  private final RecentKeys<Long> exempt;
  private final Map<Long, Waiting> waiting = new LinkedHashMap<>(); // by stream

  EntryCheck(Kernel kernel, SeedAddresses seeds, Proofs proofs) {
    this.kernel = kernel;
    this.sources = seeds.sources();
    this.proofs = proofs;
    this.exempt = new RecentKeys<>(MAX_EXEMPT, kernel.config.joinTimeout().toNanos());
  }

  /** Notes that a process has shown in another way that it belongs here, and will ask next. */
  void exempt(long now, long handle) {
    exempt.add(now, handle);
  }

  /** Returns whether only a source can have led the joiner here, and does not list it yet. */
  boolean lacksEntry(long now, Join join, long handle) {
    return join.via() == kernel.list.self().handle
        && !proofs.knows(handle)
        && !exempt.contains(now, handle)
        && sources.stream().anyMatch(source -> source.isMutual)
        && sources.stream().noneMatch(source -> source.vouchesFor(handle));
  }

  /** Reads the sources again for a joiner. */
  void await(long now, long stream, long handle, Outcome outcome) {
    if (waiting.size() >= MAX_WAITING) {
      outcome.decided(now, false);
      return;
    }
    waiting.put(stream, new Waiting(handle, outcome));
    kernel.timers.whileMember(now + WAIT_NANOS, then -> decide(then, stream, false));
    sources.stream().filter(source -> source.isMutual).forEach(source -> source.readSoon(now));
  }

  /** Handles a new list of a source. */
  void listed(long now, SourceContact source) {
    for (long stream : List.copyOf(waiting.keySet())) {
      Waiting joiner = waiting.get(stream);
      if (joiner != null && (source.vouchesFor(joiner.handle) || ++joiner.lists == LISTS)) {
        decide(now, stream, source.vouchesFor(joiner.handle));
      }
    }
    if (!waiting.isEmpty()) {
      source.readSoon(now);
    }
  }

  private void decide(long now, long stream, boolean isListed) {
    Waiting joiner = waiting.remove(stream);
    if (joiner != null) {
      joiner.outcome.decided(now, isListed);
    }
  }

  boolean isWaiting(long handle) {
    return waiting.values().stream().anyMatch(joiner -> joiner.handle == handle);
  }

  boolean owns(long stream) {
    return waiting.containsKey(stream);
  }

  /** Ends the wait on this stream if it is that of this process, and returns whether it was. */
  boolean withdraw(long stream, long handle) {
    Waiting joiner = waiting.get(stream);
    return joiner != null && joiner.handle == handle && waiting.remove(stream) != null;
  }

  void closed(long stream) {
    waiting.remove(stream);
  }
}
