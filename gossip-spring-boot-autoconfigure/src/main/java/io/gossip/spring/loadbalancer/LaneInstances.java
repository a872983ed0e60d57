package io.gossip.spring.loadbalancer;

import io.gossip.spring.discovery.GossipServiceInstance;
import io.gossip.spring.lane.Lane;
import io.gossip.spring.loadbalancer.clients.Requests;
import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.Suspects;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;

/** The instances of one service that serve lanes. Thread-safe. */
final class LaneInstances {

  private record Lists(List<GossipInstance> from, Map<String, List<ServiceInstance>> byLane) {}

  private final String service;
  private final GossipServices services;
  private volatile Lists last = new Lists(List.of(), Map.of());

  LaneInstances(String service, GossipServices services) {
    this.service = service;
    this.services = services;
  }

  /** Returns those of the request's lane; empty if it has none. */
  @SuppressWarnings("ReferenceEquality") // each change creates a new list
  List<ServiceInstance> of(@Nullable Request<?> request) {
    List<GossipInstance> now = services.peek().instancesInLanes(service);
    RequestData data = now.isEmpty() ? null : Requests.data(request);
    String lane =
        data == null || data.getHeaders() == null ? null : data.getHeaders().getFirst(Lane.HEADER);
    if (lane == null) {
      return List.of();
    }
    Lists known = last;
    if (known.from != now) {
      known =
          new Lists(
              now,
              now.stream()
                  .collect(
                      Collectors.groupingBy(
                          each -> String.valueOf(each.lane()),
                          Collectors.collectingAndThen(
                              Collectors.toList(), LaneInstances::callable))));
      last = known;
    }
    return known.byLane.getOrDefault(lane.toLowerCase(Locale.ROOT), List.of());
  }

  private static List<ServiceInstance> callable(List<GossipInstance> lane) {
    return Suspects.avoid(lane).stream().<ServiceInstance>map(GossipServiceInstance::new).toList();
  }
}
