package io.gossip.spring.loadbalancer.clients;

import java.util.function.Consumer;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxOperator;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.util.context.Context;

/**
 * A body that tells when its subscriber waits for it: when that has asked for more than has come,
 * and is not busy with an item. A cancellation changes nothing.
 */
final class AwaitedFlux<T> extends FluxOperator<T, T> {

  private final Consumer<Boolean> waits;

  /**
   * Creates it.
   *
   * @param waits gets each change, and so {@code false} for each item; it must not wait
   */
  AwaitedFlux(Publisher<? extends T> body, Consumer<Boolean> waits) {
    super(Flux.from(body));
    this.waits = waits;
  }

  /** Returns this as a {@code Mono} if the body is one, because writers then know its length. */
  static <T> Publisher<T> inFormOf(Publisher<?> body, Flux<T> watched) {
    return body instanceof Mono ? watched.singleOrEmpty() : watched;
  }

  @Override
  public void subscribe(CoreSubscriber<? super T> reader) {
    source.subscribe(new Demand<>(reader, waits));
  }

  private static final class Demand<T> implements CoreSubscriber<T>, Subscription {

    private final CoreSubscriber<? super T> reader;
    private final Consumer<Boolean> waits;
    private Subscription body = Operators.emptySubscription();
    private long missing;
    private boolean isBusy;
    private boolean hasEnded;
    private boolean isWaiting;

    Demand(CoreSubscriber<? super T> reader, Consumer<Boolean> waits) {
      this.reader = reader;
      this.waits = waits;
    }

    @Override
    public Context currentContext() {
      return reader.currentContext();
    }

    @Override
    public void onSubscribe(Subscription subscription) {
      body = subscription;
      reader.onSubscribe(this);
    }

    @Override
    public void request(long count) {
      synchronized (this) {
        missing = Operators.addCap(missing, count);
        report();
      }
      body.request(count);
    }

    @Override
    public void onNext(T item) {
      setBusy(true, 1);
      reader.onNext(item);
      setBusy(false, 0);
    }

    @Override
    public void onError(Throwable failure) {
      end();
      reader.onError(failure);
    }

    @Override
    public void onComplete() {
      end();
      reader.onComplete();
    }

    @Override
    public void cancel() {
      body.cancel();
    }

    private synchronized void setBusy(boolean busy, int arrived) {
      isBusy = busy;
      missing -= arrived;
      report();
    }

    private synchronized void end() {
      hasEnded = true;
      report();
    }

    private void report() {
      if (isWaiting != (missing > 0 && !isBusy && !hasEnded)) {
        isWaiting = !isWaiting;
        waits.accept(isWaiting);
      }
    }
  }
}
