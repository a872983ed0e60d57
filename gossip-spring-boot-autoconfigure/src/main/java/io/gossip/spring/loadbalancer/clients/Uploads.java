package io.gossip.spring.loadbalancer.clients;

import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;

/** Keeps a slow or failing source of a request's body from counting against the instance. */
final class Uploads {

  private Uploads() {}

  static <T> Flux<T> watched(Publisher<T> body, @Nullable Attempt attempt) {
    return attempt == null
        ? Flux.from(body)
        : new AwaitedFlux<T>(body, attempt.call()::setWaitsForCaller)
            .doOnError(failure -> attempt.uploadFailed());
  }
}
