package io.gossip.swim.join;

import io.gossip.swim.Seed;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.Timers;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The addresses at which the seeds are now. An address that a name had earlier says nothing about
 * the process that is there today, so the seeds are looked up again whenever a decision rests on
 * them.
 */
final class SeedAddresses {

  /** The least time between the beginnings of two such look-ups. Requests wait for the next one. */
  private static final long PAUSE_NANOS = 500_000_000L;

  /** The longest wait for a name server. It leaves time to answer within the timeout of a join. */
  private static final long WAIT_NANOS = 1_500_000_000L;

  /** How long an answer counts. So that of a slow name server serves the next request. */
  private static final long FRESH_NANOS = 5_000_000_000L;

  /** One look-up of all seeds, and the actions that wait for it. */
  private static final class LookUp {
    final List<Timers.Action> actions = new ArrayList<>();
    final List<SeedContact> unanswered = new ArrayList<>();
    boolean asksSeeds;
  }

  private final Kernel kernel;
  private final List<SeedContact> contacts = new ArrayList<>();
  private final List<SourceContact> sources = new ArrayList<>();
  private final List<LookUp> underWay = new ArrayList<>();
  private LookUp next = new LookUp();
  private long nextAt;

  SeedAddresses(Kernel kernel, List<Seed> seeds) {
    this.kernel = kernel;
    for (Seed seed : seeds) {
      contacts.add(new SeedContact(seed, kernel.config.joinRetryInitial().toNanos()));
    }
  }

  List<SeedContact> contacts() {
    return contacts;
  }

  List<SourceContact> sources() {
    return sources;
  }

  /**
   * Looks up all seeds, and runs the action when they have answered or the wait is over.
   *
   * @param asksSeeds whether this node also asks to join at each address without a known member
   */
  void lookUp(long now, boolean asksSeeds, Timers.Action action) {
    if (next.actions.isEmpty()) {
      kernel.timers.always(Math.max(now, nextAt), this::begin);
    }
    next.actions.add(action);
    next.asksSeeds |= asksSeeds;
  }

  private void begin(long now) {
    LookUp lookUp = next;
    next = new LookUp();
    nextAt = now + PAUSE_NANOS;
    underWay.add(lookUp);
    for (SeedContact contact : contacts) {
      lookUp.unanswered.add(contact);
      contact.asksAll |= lookUp.asksSeeds;
      kernel.output.resolve(contact.seed);
    }
    kernel.timers.always(contacts.isEmpty() ? now : now + WAIT_NANOS, then -> end(then, lookUp));
  }

  /** Notes that the look-up of a seed has ended, with or without addresses. */
  void answered(long now, SeedContact contact) {
    for (LookUp lookUp : List.copyOf(underWay)) {
      if (lookUp.unanswered.remove(contact) && lookUp.unanswered.isEmpty()) {
        end(now, lookUp);
      }
    }
  }

  private void end(long now, LookUp lookUp) {
    if (underWay.remove(lookUp)) {
      lookUp.actions.forEach(action -> action.run(now));
    }
  }

  /** Returns the current addresses of all seeds, without loopback addresses. */
  Set<InetSocketAddress> current(long now) {
    Set<InetSocketAddress> current = new LinkedHashSet<>();
    for (SeedContact contact : contacts) {
      for (InetSocketAddress address : contact.addresses()) {
        if (!address.getAddress().isLoopbackAddress() && isCurrent(now, contact, address)) {
          current.add(address);
        }
      }
    }
    return current;
  }

  /**
   * Returns whether a seed still stands for one of its addresses. Name servers repeat old answers
   * for a while. So an address that a member has just given up does not count, if the name leads to
   * a member as well: a process that has the same seed finds the cluster there.
   */
  boolean isCurrent(long now, SeedContact contact, InetSocketAddress address) {
    if (!contact.seed.isName()) {
      return true;
    }
    boolean mayBeOutdated =
        !address.getAddress().isLoopbackAddress()
            && kernel.list.wasJustVacated(now, address)
            && contact.memberIn(kernel.list) != null;
    return contact.isResolvedSince(now - FRESH_NANOS) && !mayBeOutdated;
  }
}
