package io.gossip.spring.owner;

import io.gossip.spring.discovery.GossipServiceInstance;
import io.gossip.spring.loadbalancer.KeyRouting;
import io.gossip.spring.loadbalancer.RepeatedByWeight;
import io.gossip.spring.loadbalancer.clients.Requests;
import io.gossip.spring.service.GossipInstance;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.util.StringUtils;

/** Sends the calls to one service to the owners of their keys. Thread-safe. */
final class OwnerRouting implements KeyRouting {

  private record Order(List<ServiceInstance> selection, Rendezvous<ServiceInstance> rendezvous) {

    @SuppressWarnings("ReferenceEquality") // equal instances may have other weights or addresses
    boolean isOf(List<ServiceInstance> other) {
      return selection == other
          || (selection.size() == other.size()
              && IntStream.range(0, other.size()).allMatch(i -> selection.get(i) == other.get(i)));
    }
  }

  private static final Logger log = LoggerFactory.getLogger(OwnerRouting.class);

  /** Each call is looked at three times. */
  private static final int LOOKS_BEFORE_WARNING = 30;

  private final AtomicInteger looksLeft = new AtomicInteger(LOOKS_BEFORE_WARNING);
  private final String service;
  private final List<Function<RequestData, @Nullable String>> sources;
  private final Supplier<List<GossipInstance>> members;
  private volatile @Nullable Order last;

  /**
   * Creates the routing.
   *
   * @param sources the first that finds a key decides
   * @param members the instances that the cluster has for the service
   */
  OwnerRouting(
      String service,
      List<Function<RequestData, @Nullable String>> sources,
      Supplier<List<GossipInstance>> members) {
    this.service = service;
    this.sources = sources;
    this.members = members;
  }

  @Override
  public @Nullable String key(@Nullable Request<?> request) {
    RequestData data = Requests.data(request);
    if (data != null) {
      for (Function<RequestData, @Nullable String> source : sources) {
        String key = source.apply(data);
        if (StringUtils.hasText(key)) {
          looksLeft.lazySet(0);
          return key;
        }
      }
      warnIfNoCallHasAKey();
    }
    return null;
  }

  @Override
  public List<ServiceInstance> owners(String key, List<ServiceInstance> selection, int count) {
    Order order = last;
    if (order == null || !order.isOf(selection)) {
      order = new Order(List.copyOf(selection), new Rendezvous<>(selection, this::candidate));
      last = order;
    }
    return order.rendezvous.first(key, count);
  }

  /** A header that is added too late still arrives, so nothing else shows the mistake. */
  private void warnIfNoCallHasAKey() {
    if (looksLeft.get() > 0 && looksLeft.decrementAndGet() == 0) {
      log.warn(
          "No call to {} has had a key so far, so they go to any instance. If an interceptor or filter adds the key, put it before the load balancer's: requestInterceptors(all -> all.add(0, yours)), or filters(all -> all.add(0, yours))",
          service);
    }
  }

  /** A list of the application may hold copies of members, and instances of other registries. */
  private Candidate candidate(ServiceInstance instance) {
    GossipServiceInstance member = GossipServiceInstance.of(instance);
    if (member != null) {
      return Candidate.of(member.instance());
    }
    for (GossipInstance each : members.get()) {
      if (each.service().port() == instance.getPort()
          && each.service().uriHost().equals(instance.getHost())) {
        return Candidate.of(each);
      }
    }
    String address = instance.getHost() + ":" + instance.getPort();
    return new Candidate(address, address, RepeatedByWeight.weightOf(instance), 0);
  }
}
