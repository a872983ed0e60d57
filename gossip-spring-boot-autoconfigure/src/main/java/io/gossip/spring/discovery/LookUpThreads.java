package io.gossip.spring.discovery;

import io.gossip.spring.service.EventLoops;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * The virtual threads in which reactive look-ups wait for other registries. Each look-up has its
 * own, so none waits behind those of a service for which a registry hangs.
 *
 * <p>Reactor's {@code boundedElastic} must not be used for that. Consul's and ZooKeeper's clients
 * need its threads for the answer, and an application's blocking calls may already wait in all of
 * them.
 */
public final class LookUpThreads {

  private static final int MAX_AT_ONCE = 100_000;
  private static final ScopedValue<Boolean> IN_LOOK_UP = ScopedValue.newInstance();

  /**
   * It must be no {@code ExecutorService}, with which Reactor may interrupt a look-up that is
   * cancelled. A load balancer cancels every look-up at its result, and then sends the call in that
   * thread.
   */
  private static final Scheduler SCHEDULER = Schedulers.fromExecutor(executor());

  private LookUpThreads() {}

  /**
   * Runs a look-up at each subscription. One that follows from another stays in its thread.
   *
   * @param keepsThread whether only an event loop is left, because the steps after the look-up may
   *     read thread locals
   */
  public static <T> Mono<T> run(Callable<T> lookUp, boolean keepsThread) {
    Mono<T> result = Mono.fromCallable(lookUp);
    return Mono.defer(() ->
        IN_LOOK_UP.isBound() || (keepsThread && !EventLoops.isCurrentThread())
            ? result
            : result.subscribeOn(SCHEDULER));
  }

  private static Executor executor() {
    SimpleAsyncTaskExecutor executor = new SimpleAsyncTaskExecutor(LookUpThreads::newThread);
    executor.setConcurrencyLimit(MAX_AT_ONCE);
    executor.setRejectTasksWhenLimitReached(true);
    return executor;
  }

  private static Thread newThread(Runnable lookUp) {
    Thread thread =
        Thread.ofVirtual()
            .name("gossip-look-up")
            .inheritInheritableThreadLocals(false)
            .unstarted(() -> ScopedValue.where(IN_LOOK_UP, true).run(lookUp));
    // A thread that inherits no thread locals does not inherit this either.
    thread.setContextClassLoader(Thread.currentThread().getContextClassLoader());
    return thread;
  }
}
