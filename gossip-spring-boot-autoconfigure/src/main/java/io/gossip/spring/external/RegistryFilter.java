package io.gossip.spring.external;

import io.gossip.spring.service.ServiceRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/**
 * The selection that this application has asked of another registry, such as a tag or a namespace.
 * A member that is in that registry counts only while the registry lists it for this application.
 * Thread-safe.
 */
public final class RegistryFilter {

  /** Lets all members pass. */
  public static final RegistryFilter NONE = new RegistryFilter(null);

  private record Result(
      List<ServiceInstance> members, List<ServiceInstance> listed, List<ServiceInstance> passed) {

    @SuppressWarnings("ReferenceEquality") // each change creates new lists
    boolean isOf(List<ServiceInstance> membersNow, List<ServiceInstance> listedNow) {
      return members == membersNow && listed == listedNow;
    }
  }

  private final @Nullable String registry;
  private final Map<String, Result> results = new ConcurrentHashMap<>();

  /**
   * Creates the filter.
   *
   * @param registry as in {@link ServiceRecord#REGISTERED_IN}; {@code null} if none selects
   */
  public RegistryFilter(@Nullable String registry) {
    this.registry = registry;
  }

  boolean isActive() {
    return registry != null;
  }

  /** Does the same as {@link #apply}, and returns the same object for the same two lists. */
  List<ServiceInstance> cached(
      String serviceId, List<ServiceInstance> members, List<ServiceInstance> listed) {
    if (members.isEmpty()) {
      results.remove(serviceId);
      return members;
    }
    Result last = results.get(serviceId);
    if (last == null || !last.isOf(members, listed)) {
      last = new Result(members, listed, apply(members, listed));
      results.put(serviceId, last);
    }
    return last.passed;
  }

  /** Returns the members that are not in the registry, or are among the instances that it lists. */
  List<ServiceInstance> apply(List<ServiceInstance> members, List<ServiceInstance> listed) {
    if (registry == null) {
      return members;
    }
    Set<WebAddress> selected = listed.stream().map(WebAddress::of).collect(Collectors.toSet());
    return members.stream()
        .filter(
            each ->
                !Objects.equals(registry, metadata(each).get(ServiceRecord.REGISTERED_IN))
                    || addresses(each).stream().anyMatch(selected::contains))
        .toList();
  }

  private static List<WebAddress> addresses(ServiceInstance member) {
    List<WebAddress> addresses = new ArrayList<>(List.of(WebAddress.of(member)));
    for (String each :
        metadata(member).getOrDefault(ServiceRecord.REGISTERED_AT, "").split(",", -1)) {
      WebAddress address = WebAddress.parse(each);
      if (address != null) {
        addresses.add(address);
      }
    }
    return addresses;
  }

  private static Map<String, String> metadata(ServiceInstance member) {
    return Objects.requireNonNullElse(member.getMetadata(), Map.of());
  }
}
