package io.gossip.spring.discovery;

import io.gossip.membership.Membership;
import io.gossip.revocation.RevocationList;
import io.gossip.spring.service.OutsideInstance;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/** Keeps the {@link KnownAddresses} of the current view and revocations. Thread-safe. */
public final class MemberAddresses {

  private record Reading(
      Membership view,
      RevocationList revoked,
      List<OutsideInstance> outside,
      KnownAddresses known) {

    @SuppressWarnings("ReferenceEquality") // the node creates new objects for each change
    boolean isOf(Membership now, RevocationList list, List<OutsideInstance> registered) {
      return view == now && revoked == list && outside == registered;
    }
  }

  private final Supplier<Membership> view;
  private final Supplier<RevocationList> revocations;
  private final Supplier<List<OutsideInstance>> outside;
  private volatile @Nullable Reading last;

  /** Reads this view and these revocations. */
  public MemberAddresses(Supplier<Membership> view, Supplier<RevocationList> revocations) {
    this(view, revocations, List::of);
  }

  /** Also reads the instances that have registered from outside. */
  public MemberAddresses(
      Supplier<Membership> view,
      Supplier<RevocationList> revocations,
      Supplier<List<OutsideInstance>> outside) {
    this.outside = outside;
    this.view = view;
    this.revocations = revocations;
  }

  /** Returns whether an instance of another registry is revoked. */
  public boolean isRevoked(ServiceInstance instance) {
    return current().isRevoked(instance);
  }

  /** Returns the addresses of the present view. */
  public KnownAddresses current() {
    Membership now = view.get();
    RevocationList revoked = revocations.get();
    List<OutsideInstance> registered = outside.get();
    Reading reading = last;
    if (reading == null || !reading.isOf(now, revoked, registered)) {
      reading = new Reading(now, revoked, registered, new KnownAddresses(now, revoked, registered));
      last = reading;
    }
    return reading.known;
  }
}
