package io.gossip.swim.join;

import io.gossip.swim.detect.LocalMember;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/**
 * Knocks at the addresses of the seeds four times a second while none of them is a member. A seed
 * that starts has nobody to ask, so the others must find it before its application is ready. The
 * search ends when departed members are forgotten; {@link SeedList} goes on at its slow pace.
 */
final class SeedSearch {

  private static final long PAUSE_NANOS = 250_000_000L;

  /** How long a member knocks after a look-up. In a large cluster, few members make one. */
  private static final long TURN_NANOS = 4_500_000_000L;

  private static final int MAX_ADDRESSES_AT_ONCE = 3;

  private record Place(SeedContact contact, InetSocketAddress address) {}

  private final Kernel kernel;
  private final LocalMember self;
  private final SeedAddresses addresses;
  private final SeedList seeds;
  private final Joining joining;
  private long nextAt = Long.MIN_VALUE;
  private long missingSince = Peer.NEVER;
  private boolean wasAlone = true;

  SeedSearch(
      Kernel kernel, LocalMember self, SeedAddresses addresses, SeedList seeds, Joining joining) {
    this.kernel = kernel;
    this.self = self;
    this.addresses = addresses;
    this.seeds = seeds;
    this.joining = joining;
  }

  /** Begins, continues or ends the search. It has to be called after every input. */
  void proceed(long now) {
    if (now < nextAt || self.isLeaving() || self.isInConflict()) {
      return;
    }
    nextAt = now + PAUSE_NANOS;
    boolean isAlone = kernel.list.activeCount() == 1;
    if (isAlone && !wasAlone) {
      seeds.begin(now); // the last member may return at another address
    }
    wasAlone = isAlone;

    if (!isEverySeedMissing()) {
      missingSince = Peer.NEVER;
    } else if (missingSince == Peer.NEVER) {
      missingSince = now;
      addresses.contacts().forEach(SeedContact::forgetAnswers);
    }
    boolean isOn =
        missingSince != Peer.NEVER
            && now - missingSince < kernel.config.departedRetention().toNanos();
    seeds.lookUpOften(now, isOn);
    if (isOn) {
      knock(now);
      kernel.timers.whileStaying(nextAt, this::proceed);
    }
  }

  private boolean isEverySeedMissing() {
    for (SeedContact contact : addresses.contacts()) {
      if (contact.leadsToMember(kernel.list)) {
        return false;
      }
    }
    return !addresses.contacts().isEmpty();
  }

  private void knock(long now) {
    List<Place> due = new ArrayList<>();
    for (SeedContact contact : addresses.contacts()) {
      if (contact.isResolvedSince(now - TURN_NANOS)) {
        for (InetSocketAddress address : contact.addresses()) {
          if (contact.isWorthKnocking(now, address) && joining.mayAsk(address)) {
            due.add(new Place(contact, address));
          }
        }
      }
    }
    while (due.size() > MAX_ADDRESSES_AT_ONCE) {
      due.remove(kernel.random.nextInt(due.size()));
    }
    due.forEach(place -> joining.knock(now, place.address, place.contact));
  }
}
