package io.gossip.spring.otherregistry.seeds;

import io.gossip.spring.otherregistry.registration.SeedMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/** Finds the members of one cluster among the instances of another registry. Thread-safe. */
final class RegistryScan {

  /** Each service may cost a request. So those without members are read only now and then. */
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final DiscoveryClient client;
  private final String cluster;
  private final Map<String, Long> emptyAt = new ConcurrentHashMap<>();

  RegistryScan(DiscoveryClient client, String cluster) {
    this.client = client;
    this.cluster = cluster;
  }

  /** Returns the texts of their entries. */
  List<String> entries(long now) {
    emptyAt.values().removeIf(at -> now - at >= PAUSE_NANOS);
    List<String> entries = new ArrayList<>();
    RuntimeException failure = null;
    for (String service : client.getServices()) {
      if (emptyAt.putIfAbsent(service, now) == null) {
        try {
          if (entries.addAll(entriesOf(service))) {
            emptyAt.remove(service);
          }
        } catch (RuntimeException e) { // one service that cannot be read must not hide the others
          failure = e;
        }
      }
    }
    if (failure != null && entries.isEmpty()) {
      throw failure;
    }
    return entries;
  }

  private List<String> entriesOf(String service) {
    List<String> entries = new ArrayList<>();
    for (ServiceInstance instance : client.getInstances(service)) {
      Map<String, String> metadata = Objects.requireNonNullElse(instance.getMetadata(), Map.of());
      String entry = metadata.get(SeedMetadata.ENTRY);
      if (entry != null && cluster.equals(metadata.get(SeedMetadata.CLUSTER))) {
        entries.add(entry);
      }
    }
    return entries;
  }
}
