package io.gossip.spring.owner;

import io.gossip.membership.NodeId;
import io.gossip.membership.OneLine;
import io.gossip.spring.service.GossipInstance;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/**
 * The owners of the keys of one service, as of one moment. Immutable. All members with the same
 * view name the same owners. That is no lock: each side of a network cut has an owner for each key.
 */
public final class Ownership {

  static final Ownership NONE = new Ownership(List.of(), null);

  /** That of an application without a node, which has all its keys to itself. */
  static final Ownership ALONE = new Ownership(List.of(), null);

  private final List<GossipInstance> instances;
  private final @Nullable NodeId self;
  private final SingletonSupplier<Rendezvous<GossipInstance>> order;

  Ownership(List<GossipInstance> instances, @Nullable NodeId self) {
    this.instances = List.copyOf(instances);
    this.self = self;
    this.order = SingletonSupplier.of(() -> new Rendezvous<>(this.instances, Candidate::of));
  }

  /** Returns the owner of a key; empty if the service has no instance. */
  public Optional<GossipInstance> owner(String key) {
    List<GossipInstance> first = owners(key, 1);
    return first.isEmpty() ? Optional.empty() : Optional.of(first.get(0));
  }

  /**
   * Returns the owner of a key, and then the instances that take the key over, in that order.
   *
   * @param count how many to return; there are fewer if the service has fewer instances
   */
  public List<GossipInstance> owners(String key, int count) {
    Objects.requireNonNull(key, "key must not be null");
    if (count < 0) {
      throw new IllegalArgumentException("count must not be negative, but was " + count);
    }
    return order.obtain().first(key, count);
  }

  /** Returns whether this application's own instance is the owner of a key. */
  public boolean isLocal(String key) {
    return owner(key).map(owner -> owner.member().id().equals(self)).orElse(equals(ALONE));
  }

  /** Returns the instances among which the keys are divided, ordered by the id of their member. */
  public List<GossipInstance> instances() {
    return instances;
  }

  /** Returns whether each key belongs to the same process, at the same address, in both. */
  boolean dividesLike(Ownership other) {
    return equals(other) || candidates().equals(other.candidates());
  }

  private List<Candidate> candidates() {
    return instances.stream().map(Candidate::of).toList();
  }

  @Override
  public String toString() {
    return "Ownership" + candidates().stream().map(each -> OneLine.of(each.name())).toList();
  }
}
