package io.gossip.spring.loadbalancer;

import io.gossip.membership.Identity;
import io.gossip.spring.discovery.GossipServiceInstance;
import io.gossip.spring.discovery.WebAddress;
import io.gossip.spring.loadbalancer.calls.Callee;
import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.ServiceDirectory;
import io.gossip.spring.service.ServiceRecord;
import io.gossip.spring.service.ServiceStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Tells under which identity the calls to an instance of one service are recorded. A member is also
 * found by its address: the gateway for Web MVC and lists of the application wrap or copy
 * instances.
 */
final class InstanceIdentities {

  private record Addresses(
      List<GossipInstance> from,
      List<GossipInstance> inLanes,
      Map<WebAddress, GossipInstance> members) {}

  private final String service;
  private final GossipServices services;
  private volatile Addresses addresses = new Addresses(List.of(), List.of(), Map.of());

  InstanceIdentities(String service, GossipServices services) {
    this.service = service.toLowerCase(Locale.ROOT);
    this.services = services;
  }

  Identity of(ServiceInstance instance) {
    return of(instance, memberOf(instance));
  }

  private static Identity of(ServiceInstance instance, @Nullable GossipInstance member) {
    return member != null ? member.member().identity() : WebAddress.of(instance).identity();
  }

  /** Returns {@code null} if no member offers the instance. */
  @Nullable GossipInstance memberOf(ServiceInstance instance) {
    GossipServiceInstance ours = GossipServiceInstance.of(instance);
    return ours != null ? ours.instance() : members().get(WebAddress.of(instance));
  }

  /** Returns {@code null} if the instance has no version. */
  @Nullable String versionOf(ServiceInstance instance) {
    return versionOf(instance, memberOf(instance));
  }

  static @Nullable String versionOf(ServiceInstance instance, @Nullable GossipInstance member) {
    if (member != null) {
      return member.service().version();
    }
    Map<String, String> metadata = instance.getMetadata();
    return metadata == null ? null : metadata.get("version");
  }

  /** Returns whether an instance has announced that it stops. */
  boolean isLeaving(Identity instance) {
    GossipInstance member = services.peek().of(instance.id());
    return member != null && member.service().status() == ServiceStatus.LEAVING;
  }

  Callee callee(ServiceInstance instance) {
    return callee(instance, memberOf(instance));
  }

  Callee callee(ServiceInstance instance, @Nullable GossipInstance member) {
    int port = instance.getPort() > 0 ? instance.getPort() : WebAddress.of(instance).port();
    return new Callee(
        of(instance, member),
        Objects.requireNonNullElse(instance.getServiceId(), service),
        instance.getHost(),
        port);
  }

  /** Returns the members that offer the service now, by address. The map never changes. */
  @SuppressWarnings("ReferenceEquality") // each change creates a new list
  Map<WebAddress, GossipInstance> members() {
    ServiceDirectory directory = services.peek();
    List<GossipInstance> now = directory.instances(service);
    List<GossipInstance> inLanes = directory.instancesInLanes(service);
    Addresses known = addresses;
    if (known.from != now || known.inLanes != inLanes) {
      Map<WebAddress, GossipInstance> members = new HashMap<>();
      for (GossipInstance each : Stream.concat(inLanes.stream(), now.stream()).toList()) {
        ServiceRecord offer = each.service();
        members.put(new WebAddress(offer.uriHost(), offer.port()), each);
        if (offer.registeredHost() != null) {
          members.put(new WebAddress(offer.registeredHost(), offer.port()), each);
        }
      }
      known = new Addresses(now, inLanes, members);
      addresses = known;
    }
    return known.members;
  }
}
