package io.gossip.spring.external;

import io.gossip.spring.service.ServiceRecord;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Lets a registry that answers each caller differently, such as Consul, select among its members. A
 * member that is in that registry counts only while the registry lists it for this application.
 * Thread-safe.
 */
public final class RegistryFilter {

  /** Lets all members pass. */
  public static final RegistryFilter NONE = new RegistryFilter(null, false);

  private record Result(
      List<ServiceInstance> members, List<ServiceInstance> listed, List<ServiceInstance> passed) {

    @SuppressWarnings("ReferenceEquality") // each change creates new lists
    boolean isOf(List<ServiceInstance> membersNow, List<ServiceInstance> listedNow) {
      return members == membersNow && listed == listedNow;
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

  boolean isActive() {
    return registry != null;
  }

  /**
   * Returns whether an answer selects. While the registry is down, members are better than no
   * instances, unless they may belong to a part that must not be called.
   */
  boolean selectsBy(boolean isRecentAnswer) {
    return isActive() && (isRecentAnswer || wantsPart);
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
    Set<WebAddress> addresses = listed.stream().map(WebAddress::of).collect(Collectors.toSet());
    Set<String> ids =
        listed.stream()
            .map(ServiceInstance::getInstanceId)
            .filter(Objects::nonNull)
            .collect(Collectors.toSet());
    return members.stream()
        .filter(
            each ->
                !metadata(each, ServiceRecord.REGISTERED_IN).equals(registry)
                    || ids.contains(each.getInstanceId())
                    || addresses.contains(WebAddress.of(each))
                    || otherAddresses(each).stream().anyMatch(addresses::contains))
        .toList();
  }

  private static List<WebAddress> otherAddresses(ServiceInstance member) {
    return WebAddress.parseAll(List.of(metadata(member, ServiceRecord.REGISTERED_AT).split(",")));
  }

  private static String metadata(ServiceInstance member, String key) {
    Map<String, String> metadata = member.getMetadata();
    return metadata == null ? "" : metadata.getOrDefault(key, "");
  }
}
