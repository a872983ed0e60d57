package io.gossip.spring.otherregistry.instances;

import io.gossip.spring.service.ServiceRecord;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Leaves out the members that the application's other discovery clients keep away from it. These
 * are a static list, a client of its own, and a registry that answers each caller differently, such
 * as Consul. Thread-safe.
 */
public final class RegistryFilter {

  /** The filter of an application in which no registry selects. */
  public static final RegistryFilter NONE = new RegistryFilter(null, false);

  private record Result(
      List<ServiceInstance> members, Listing listing, List<ServiceInstance> passed) {

    @SuppressWarnings("ReferenceEquality") // each change creates new objects
    boolean isOf(List<ServiceInstance> membersNow, Listing listingNow) {
      return members == membersNow && listing == listingNow;
    }
  }

  private final @Nullable String registry;
  private final boolean wantsPart;
  private final Map<String, Result> results = new ConcurrentHashMap<>();

  /**
   * Creates the filter.
   *
   * @param registry as in {@link ServiceRecord#REGISTERED_IN}; {@code null} if none selects
   * @param wantsPart whether this application asks for a part of a service, such as a tag
   */
  public RegistryFilter(@Nullable String registry, boolean wantsPart) {
    this.registry = registry;
    this.wantsPart = wantsPart;
  }

  /** Does the same as {@link #apply}, and returns the same object for the same arguments. */
  List<ServiceInstance> cached(String serviceId, List<ServiceInstance> members, Listing listing) {
    if (members.isEmpty()) {
      results.remove(serviceId);
    }
    if (members.isEmpty() || !selects(listing)) {
      return members;
    }
    Result last = results.get(serviceId);
    if (last == null || !last.isOf(members, listing)) {
      last = new Result(members, listing, apply(members, listing));
      results.put(serviceId, last);
    }
    return last.passed;
  }

  /** Returns the members that are listed, or do not have to be. */
  List<ServiceInstance> apply(List<ServiceInstance> members, Listing listing) {
    if (!selects(listing)) {
      return members;
    }
    ListedInstances listed =
        new ListedInstances(
            listing.instances().stream().filter(each -> !Listing.isOutOfService(each)).toList());
    return members.stream()
        .filter(each -> !mustBeListed(each, listing) || listed.find(each) != null)
        .toList();
  }

  private boolean selects(Listing listing) {
    return listing.selects() != Listing.Selects.NO_MEMBER || registrySelects(listing);
  }

  /**
   * While the registry is down, or lists nothing as after the loss of its data, members are better
   * than no instances, unless they may belong to a part that must not be called.
   */
  private boolean registrySelects(Listing listing) {
    return registry != null
        && (wantsPart || (listing.isRecent() && !listing.instances().isEmpty()));
  }

  private boolean mustBeListed(ServiceInstance member, Listing listing) {
    String registeredIn = ListedInstances.registryOf(member);
    return switch (listing.selects()) {
      case ALL_MEMBERS -> true;
      case REGISTERED_MEMBERS -> !registeredIn.isEmpty();
      case NO_MEMBER -> registeredIn.equals(registry);
    };
  }
}
