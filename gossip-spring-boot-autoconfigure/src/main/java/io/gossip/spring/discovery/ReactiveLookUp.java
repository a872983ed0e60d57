package io.gossip.spring.discovery;

import java.util.function.Supplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** A look-up that reads the view at each subscription, once the node knows the cluster. */
public final class ReactiveLookUp {

  private ReactiveLookUp() {}

  /**
   * Returns the results of a look-up. On an event loop, it goes on later in another thread. Any
   * other subscriber waits in its own thread: it may hold Spring's lock for singletons, and the
   * steps after the look-up may need a bean.
   */
  public static <T> Flux<T> of(ServiceInstances instances, Supplier<Flux<T>> lookUp) {
    return Flux.defer(() ->
        instances.awaitCluster()
            ? lookUp.get()
            : Mono.fromCompletionStage(instances.whenClusterIsKnown())
                .publishOn(Schedulers.boundedElastic())
                .thenMany(Flux.defer(lookUp)));
  }
}
