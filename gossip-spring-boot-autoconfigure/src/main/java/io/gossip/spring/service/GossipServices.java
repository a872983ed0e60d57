package io.gossip.spring.service;

import io.gossip.membership.Membership;
import io.gossip.revocation.RevocationList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The services of the cluster at this moment. This bean finds the instances of a service without
 * Spring Cloud. Thread-safe. A call costs a few volatile reads, unless the view has changed since
 * the last call.
 */
public final class GossipServices {

  private record Reading(Membership view, RevocationList revoked, ServiceDirectory directory) {

    @SuppressWarnings("ReferenceEquality") // the node creates a new view for each change
    boolean isOf(Membership now, RevocationList list) {
      return view == now && revoked == list;
    }
  }

  private final Supplier<Membership> view;
  private final Supplier<RevocationList> revocations;
  private final boolean includeSelf;
  private volatile @Nullable Reading last;

  /**
   * Creates the services of a view.
   *
   * @param includeSelf whether this node's own instance is among those that can be called
   */
  public GossipServices(Supplier<Membership> view, boolean includeSelf) {
    this(view, () -> RevocationList.UNKNOWN, includeSelf);
  }

  /** Creates the services of a view, without the instances of revoked members. */
  public GossipServices(
      Supplier<Membership> view, Supplier<RevocationList> revocations, boolean includeSelf) {
    this.view = view;
    this.revocations = revocations;
    this.includeSelf = includeSelf;
  }

  /** Returns the services of the current view. */
  public ServiceDirectory current() {
    Reading reading = last;
    return reading != null && reading.isOf(view.get(), revocations.get())
        ? reading.directory
        : read();
  }

  private synchronized ServiceDirectory read() {
    Membership now = view.get();
    RevocationList revoked = revocations.get();
    Reading reading = last;
    if (reading != null && reading.isOf(now, revoked)) {
      return reading.directory;
    }
    ServiceDirectory former =
        reading == null || !reading.revoked.entries().equals(revoked.entries())
            ? ServiceDirectory.EMPTY
            : reading.directory;
    ServiceDirectory directory = ServiceDirectory.of(now, former, includeSelf, revoked);
    last = new Reading(now, revoked, directory);
    return directory;
  }

  /**
   * Returns the instances of a service that can be called, ordered by instance id; empty if there
   * are none.
   */
  public List<GossipInstance> instances(String serviceId) {
    return current().instances(serviceId);
  }

  /** Returns the names of the services that have an instance that can be called. */
  public Set<String> names() {
    return current().services();
  }

  /** Returns the revocations that are in force. */
  public RevocationList revocations() {
    return revocations.get();
  }

  /** Returns why an instance is not among the {@link #instances}; {@code null} if it is. */
  public @Nullable Avoidance whyNotListed(GossipInstance instance) {
    Avoidance reason = Avoidance.byAllCallers(instance);
    if (reason != Avoidance.DEPARTED && revocations().find(instance.member()).isPresent()) {
      return Avoidance.REVOKED;
    }
    boolean isHidden = !includeSelf && instance.member().id().equals(view.get().self().id());
    return reason == null && isHidden ? Avoidance.SELF : reason;
  }
}
