package io.gossip.spring.otherregistry.instances;

import io.gossip.spring.discovery.GossipReactiveDiscoveryClient;
import io.gossip.spring.discovery.LookUpThreads;
import io.gossip.spring.discovery.ReactiveRegistry;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The reactive form of {@link MergingDiscoveryClient}. */
class MergingReactiveDiscoveryClient extends ReactiveCompositeDiscoveryClient {

  private final Supplier<OtherInstances> others;
  private final GatewayPaths paths;
  private final NewRoutes routes;

  MergingReactiveDiscoveryClient(
      List<ReactiveDiscoveryClient> clients,
      Supplier<OtherInstances> others,
      GatewayPaths paths,
      NewRoutes routes) {
    super(clients);
    this.others = others;
    this.paths = paths;
    this.routes = routes;
  }

  @Override
  public Flux<ServiceInstance> getInstances(String serviceId) {
    return merge(
        client -> client.getInstances(serviceId),
        /* mayPrecedeCall= */ true,
        (local, registries) ->
            MergingDiscoveryClient.instances(
                serviceId,
                local,
                registries,
                others.get(),
                (members, listed) -> {
                  if (hasRegistry(registries)) {
                    routes.found(members, listed);
                  }
                  return paths.keep(members, listed);
                }));
  }

  @Override
  public Flux<String> getServices() {
    return merge(
        ReactiveDiscoveryClient::getServices,
        /* mayPrecedeCall= */ false,
        (local, registries) ->
            MergingDiscoveryClient.services(local.get(), registries, others.get()));
  }

  /** Leaves the subscriber's thread only if there is a registry to wait for. */
  private <T> Flux<T> merge(
      Function<ReactiveDiscoveryClient, Flux<T>> question,
      boolean mayPrecedeCall,
      BiFunction<Supplier<List<T>>, List<DiscoveryClient>, List<T>> addRegistries) {
    List<DiscoveryClient> registries =
        getDiscoveryClients().stream()
            .filter(client -> !isLocal(client))
            .<DiscoveryClient>map(ReactiveRegistry::new)
            .toList();
    boolean mayWait = hasRegistry(registries);
    boolean keepsThread =
        mayPrecedeCall && registries.stream().allMatch(OtherClients::answersInCallersThread);
    Mono<List<T>> ofCluster =
        Flux.fromIterable(getDiscoveryClients())
            .filter(MergingReactiveDiscoveryClient::isLocal)
            .concatMap(question)
            .collectList();
    return ofCluster
        .flatMap(first -> {
          // Only the first reading can have to wait for the cluster.
          Supplier<List<T>> local = () -> ofCluster.toFuture().getNow(first);
          Callable<List<T>> all = () -> addRegistries.apply(local, registries);
          if (!mayWait) {
            return Mono.fromCallable(all);
          }
          others.get().prepareForOtherThread();
          return LookUpThreads.run(all, keepsThread);
        })
        .flatMapIterable(Function.identity());
  }

  private static boolean hasRegistry(List<DiscoveryClient> clients) {
    return !clients.stream().allMatch(OtherClients::isStaticList);
  }

  private static boolean isLocal(ReactiveDiscoveryClient client) {
    return client instanceof GossipReactiveDiscoveryClient;
  }
}
