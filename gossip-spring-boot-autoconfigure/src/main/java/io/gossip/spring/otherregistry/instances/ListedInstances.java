package io.gossip.spring.otherregistry.instances;

import io.gossip.spring.discovery.WebAddress;
import io.gossip.spring.service.ServiceRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/** Finds a member among the instances that another discovery client lists. Immutable. */
public final class ListedInstances {

  private final Map<WebAddress, ServiceInstance> byAddress = new HashMap<>();
  private final Map<String, ServiceInstance> byId = new HashMap<>();

  /** Creates it for the instances of one service. */
  public ListedInstances(List<ServiceInstance> listed) {
    for (ServiceInstance each : listed) {
      byAddress.putIfAbsent(WebAddress.of(each), each);
      if (each.getInstanceId() != null) {
        byId.putIfAbsent(each.getInstanceId(), each);
      }
    }
  }

  /** Returns the instance with an address or the id of this member; {@code null} if none has. */
  public @Nullable ServiceInstance find(ServiceInstance member) {
    ServiceInstance same = byAddress.get(WebAddress.of(member));
    if (same != null) {
      return same;
    }
    String others = metadata(member, ServiceRecord.REGISTERED_AT);
    return WebAddress.parseAll(List.of(others.split(","))).stream()
        .map(byAddress::get)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(byId.get(member.getInstanceId()));
  }

  /** Returns whether the client lists no instance. */
  public boolean isEmpty() {
    return byAddress.isEmpty();
  }

  /** Returns the registry in which a member says that it is; empty if it names none. */
  public static String registryOf(ServiceInstance member) {
    return metadata(member, ServiceRecord.REGISTERED_IN);
  }

  private static String metadata(ServiceInstance member, String key) {
    Map<String, String> metadata = member.getMetadata();
    return metadata == null ? "" : metadata.getOrDefault(key, "");
  }
}
