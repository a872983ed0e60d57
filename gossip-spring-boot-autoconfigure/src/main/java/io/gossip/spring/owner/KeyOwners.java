package io.gossip.spring.owner;

import java.util.function.Function;

/**
 * Tells which instance of a service owns a key. Thread-safe. A look-up reads the view in this
 * application's memory, and sends nothing.
 *
 * <pre>{@code
 * if (owners.of("carts").isLocal(customer)) {
 *   cache.preload(customer);
 * }
 * }</pre>
 *
 * @see OwnershipChangedEvent
 */
public final class KeyOwners {

  private final Function<String, Ownership> current;

  KeyOwners(Function<String, Ownership> current) {
    this.current = current;
  }

  /**
   * Returns the owners at this moment. The result does not follow later changes, so ask again for
   * each decision. The name ignores upper and lower case.
   */
  public Ownership of(String serviceId) {
    return current.apply(serviceId);
  }
}
