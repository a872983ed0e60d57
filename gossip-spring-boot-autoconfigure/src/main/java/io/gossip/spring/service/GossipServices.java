package io.gossip.spring.service;

import io.gossip.membership.Membership;
import io.gossip.registry.Lease;
import io.gossip.revocation.RevocationList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/**
 * The services of the cluster at this moment. This bean finds the instances of a service without
 * Spring Cloud. Thread-safe. A call costs a few volatile reads, unless the view has changed since
 * the last call.
 *
 * <p>A look-up that comes before the application has started its node starts it. Until the node has
 * joined, a look-up waits for a few seconds at most, but never on an event loop.
 */
public final class GossipServices {

  private record Reading(Membership view, RevocationList revoked, ServiceDirectory directory) {

    @SuppressWarnings("ReferenceEquality") // the node creates a new view for each change
    boolean isOf(Membership now, RevocationList list) {
      return view == now && revoked == list;
    }
  }

  private static final CompletableFuture<Void> STARTED = CompletableFuture.completedFuture(null);

  private final Supplier<Membership> view;
  private final Supplier<RevocationList> revocations;
  private final boolean includeSelf;
  private final Supplier<CompletableFuture<Void>> start;
  private final OutsideReader outside;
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
    this(view, revocations, includeSelf, () -> STARTED);
  }

  /**
   * Creates the services of a node that may not know the cluster yet.
   *
   * @param start called at each look-up; its result completes when the look-up can go on
   */
  public GossipServices(
      Supplier<Membership> view,
      Supplier<RevocationList> revocations,
      boolean includeSelf,
      Supplier<CompletableFuture<Void>> start) {
    this(view, revocations, includeSelf, start, List::of);
  }

  /** Creates the same with the instances that have registered from outside. */
  public GossipServices(
      Supplier<Membership> view,
      Supplier<RevocationList> revocations,
      boolean includeSelf,
      Supplier<CompletableFuture<Void>> start,
      Supplier<List<Lease>> leases) {
    this.outside = new OutsideReader(leases, this::peek, revocations);
    this.start = start;
    this.view = view;
    this.revocations = revocations;
    this.includeSelf = includeSelf;
  }

  /** Returns the services of the current view. */
  public ServiceDirectory current() {
    awaitCluster();
    return peek();
  }

  /**
   * Starts the node if necessary, and waits briefly until it knows the cluster.
   *
   * @return {@code false} if the wait is not over, because this thread is an event loop or was
   *     interrupted
   * @throws io.gossip.GossipStartException if the node cannot start
   */
  public boolean awaitCluster() {
    CompletableFuture<Void> known = start.get();
    try {
      while (known.isDone() || !EventLoops.isCurrentThread()) {
        try {
          known.get(1, TimeUnit.SECONDS);
          return true;
        } catch (TimeoutException e) {
          known = start.get(); // this ends a wait even if no other thread runs, as in a debugger
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException e) {
      ReflectionUtils.rethrowRuntimeException(Objects.requireNonNullElse(e.getCause(), e));
    }
    return false;
  }

  /** Does the same as {@link #awaitCluster} without blocking; completes when the wait is over. */
  public CompletionStage<Void> whenClusterIsKnown() {
    return start.get().copy();
  }

  /** Returns the services of the current view, and neither starts the node nor waits for it. */
  public ServiceDirectory peek() {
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

  /**
   * Returns the instances that are no members, and have registered at one. The other methods list
   * only members. Like {@link #peek}, it does not wait.
   */
  public OutsideDirectory outside() {
    return outside.current();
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
    if (reason == null && instance.lane() != null) {
      return Avoidance.IN_LANE;
    }
    boolean isHidden = !includeSelf && instance.member().id().equals(view.get().self().id());
    return reason == null && isHidden ? Avoidance.SELF : reason;
  }
}
