package io.gossip.spring.external;

import io.gossip.membership.Membership;
import io.gossip.revocation.RevocationList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/** Keeps the {@link KnownAddresses} of the current view and revocations. Thread-safe. */
public final class MemberAddresses {

  private record Reading(Membership view, RevocationList revoked, KnownAddresses known) {

    @SuppressWarnings("ReferenceEquality") // the node creates new objects for each change
    boolean isOf(Membership now, RevocationList list) {
      return view == now && revoked == list;
    }
  }

  private final Supplier<Membership> view;
  private final Supplier<RevocationList> revocations;
  private volatile @Nullable Reading last;

  /** Reads this view and these revocations. */
  public MemberAddresses(Supplier<Membership> view, Supplier<RevocationList> revocations) {
    this.view = view;
    this.revocations = revocations;
  }

  /** Returns whether an instance of another registry is revoked. */
  public boolean isRevoked(ServiceInstance instance) {
    return current().isRevoked(instance);
  }

  KnownAddresses current() {
    Membership now = view.get();
    RevocationList revoked = revocations.get();
    Reading reading = last;
    if (reading == null || !reading.isOf(now, revoked)) {
      reading = new Reading(now, revoked, new KnownAddresses(now, revoked));
      last = reading;
    }
    return reading.known;
  }
}
