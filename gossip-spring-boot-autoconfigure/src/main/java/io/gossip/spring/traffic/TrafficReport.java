package io.gossip.spring.traffic;

import io.gossip.spring.loadbalancer.calls.CallTable;
import io.gossip.spring.loadbalancer.calls.ServiceCalls;
import io.gossip.spring.loadbalancer.calls.VersionCalls;
import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.OutsideInstance;
import io.gossip.spring.service.ServiceDirectory;
import io.gossip.spring.service.ServiceRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes the versions of services, with their shares and this application's calls. */
final class TrafficReport {

  private record Key(@Nullable String version, @Nullable String lane) {}

  private static final Comparator<Key> BY_LANE_AND_VERSION =
      Comparator.comparing((Key key) -> Objects.requireNonNullElse(key.lane, ""))
          .thenComparing(key -> Objects.requireNonNullElse(key.version, ""));

  private final ShareTable shares;
  private final GossipServices services;
  private final @Nullable CallTable calls;

  TrafficReport(ShareTable shares, GossipServices services, @Nullable CallTable calls) {
    this.shares = shares;
    this.services = services;
    this.calls = calls;
  }

  /** Returns the services that have shares, or that this application has called. */
  Set<String> services() {
    Set<String> names = new TreeSet<>(shares.services());
    if (calls != null) {
      calls.all().forEach(each -> names.add(each.name()));
    }
    return names;
  }

  /** Returns the usual instances of all services, with any status. */
  Stream<ServiceRecord> offers() {
    return Stream.concat(
        services.peek().all().stream().map(GossipInstance::service),
        services.outside().all().stream().map(OutsideInstance::service));
  }

  TrafficDescriptor of(String service) {
    Map<String, Integer> percents = shares.of(service).percents();
    ServiceCalls called = calls == null ? null : calls.find(service);
    Map<Key, Integer> instances = new TreeMap<>(BY_LANE_AND_VERSION);
    percents.keySet().forEach(version -> instances.put(new Key(version, null), 0));
    ServiceDirectory members = services.peek();
    Stream.concat(members.instances(service).stream(), members.instancesInLanes(service).stream())
        .forEach(each ->
            instances.merge(new Key(each.service().version(), each.lane()), 1, Integer::sum));
    services
        .outside()
        .instances(service)
        .forEach(each ->
            instances.merge(new Key(each.service().announcedVersion(), null), 1, Integer::sum));
    Map<Key, VersionCalls> counted = new TreeMap<>(BY_LANE_AND_VERSION);
    if (called != null) {
      called.versions().forEach(each -> counted.put(new Key(each.version(), each.lane()), each));
    }
    counted.keySet().forEach(key -> instances.putIfAbsent(key, 0));
    List<TrafficDescriptor.Version> versions = new ArrayList<>();
    instances.forEach((key, count) -> {
      VersionCalls own =
          counted.getOrDefault(
              key,
              new VersionCalls(null, null, VersionCalls.Figures.NONE, VersionCalls.Figures.NONE));
      versions.add(
          new TrafficDescriptor.Version(
              key.version,
              key.lane,
              key.version == null || key.lane != null ? null : percents.get(key.version),
              count,
              own.total().calls(),
              own.total().failures(),
              own.total().meanMillis(),
              own.lastMinute()));
    });
    return new TrafficDescriptor(
        service, percents, versions, called == null ? List.of() : called.lastFailures());
  }
}
