package io.gossip.spring.loadbalancer.calls;

import io.gossip.membership.Identity;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Gives each call to the next instance of one service that takes its turn. Thread-safe. */
public final class Turns {

  /** One instance at a time misses turns, because two shifts may undo each other. */
  private record Skip(Identity instance, int since, int turns) {}

  /** Tells the selections of an application apart, such as the instances of two versions. */
  private record Selection(Identity first, int size) {}

  private static final int MOST_SKIPPED = 3;
  private static final int MOST_SELECTIONS = 1024;

  private final ServiceCalls service;
  private final AtomicInteger next;
  private final Random random;
  private final AtomicReference<@Nullable Skip> skipped = new AtomicReference<>();

  /**
   * With one position for all, calls that alternate between two selections would skip half of each.
   */
  private final Map<Selection, AtomicInteger> positions = new ConcurrentHashMap<>();

  /** Guarded by the service. */
  private @Nullable Identity lastSkipped;

  private long skippedAt;

  Turns(ServiceCalls service, int first) {
    this.service = service;
    next = new AtomicInteger(first);
    random = new Random(first);
  }

  /**
   * Returns the instance to call.
   *
   * @param selection what the application has asked for
   * @param among at least one of them
   * @param order returns the instance that has the next turn; {@code null} to take them in order
   */
  public <T> T choose(
      List<T> selection,
      List<T> among,
      Function<T, Identity> identity,
      @Nullable Supplier<T> order) {
    if (among.size() == 1) {
      return among.get(0);
    }
    Supplier<T> turn =
        order == null
            ? inOrder(among, new Selection(identity.apply(selection.get(0)), selection.size()))
            : order;
    T first = turn.get();
    if (order == null && skipped.get() != null && isSkipped(identity.apply(first))) {
      first = turn.get();
    }
    if (service.passesTurn(first, identity)) {
      first = turn.get();
    }
    if (service.lastStandings().isEmpty() || takesTurn(identity.apply(first))) {
      return first;
    }
    for (int i = 0; i < among.size(); i++) {
      T other = turn.get();
      if (takesTurn(identity.apply(other))) {
        return other;
      }
    }
    return leastBad(first, among, identity);
  }

  /**
   * Lets the instance of a call miss its next turn. An application that makes three calls in a
   * fixed order sends the same request to the same one of three instances each time; a shift of the
   * turns shows whether errors belong to the request. Further shifts are of random length, because
   * equal shifts can fall into step with the requests too.
   *
   * @param round the turns after which an instance that has had none, because it is gone or not
   *     selected, no longer holds up the shifts of others
   */
  void skip(Call failed, int round) {
    Identity instance = failed.instance.identity;
    boolean isAgain = instance.equals(lastSkipped);
    if (isAgain && failed.since - skippedAt < 0) {
      return; // this call does not tell whether the last shift has helped
    }
    Skip due = skipped.get();
    int turn = next.get();
    if (due == null || turn - due.since > round) {
      int turns = isAgain ? 1 + random.nextInt(MOST_SKIPPED) : 1;
      skipped.set(new Skip(instance, turn, turns));
      lastSkipped = instance;
      skippedAt = service.now();
    }
  }

  private boolean isSkipped(Identity instance) {
    Skip due = skipped.get();
    return due != null
        && instance.equals(due.instance)
        && skipped.compareAndSet(
            due, due.turns > 1 ? new Skip(instance, next.get(), due.turns - 1) : null);
  }

  /** Other threads may have had the turns of all sound instances, or there may be none. */
  private <T> T leastBad(T first, List<T> among, Function<T, Identity> identity) {
    Map<Identity, Standing> standings = service.lastStandings();
    T best = first;
    for (T each : among) {
      if (rank(standings.get(identity.apply(each))) < rank(standings.get(identity.apply(best)))) {
        best = each;
      }
    }
    return best;
  }

  private static int rank(@Nullable Standing standing) {
    if (standing == null) {
      return 0;
    }
    return switch (standing) {
      case NEW, OVERLOADED, FAILING -> 1;
      case ON_TRIAL, QUARANTINED -> 2;
      case CLOSED -> 3;
    };
  }

  private <T> Supplier<T> inOrder(List<T> among, Selection selection) {
    if (positions.size() > MOST_SELECTIONS) {
      positions.clear();
    }
    AtomicInteger position =
        positions.computeIfAbsent(selection, any -> new AtomicInteger(next.get()));
    return () -> {
      next.incrementAndGet();
      return among.get((position.getAndIncrement() & Integer.MAX_VALUE) % among.size());
    };
  }

  private boolean takesTurn(Identity instance) {
    return !service.lastStandings().containsKey(instance) || service.takesTurn(instance);
  }
}
