package io.gossip.spring.discovery;

import io.gossip.spring.service.EventLoops;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * The threads in which reactive look-ups wait for other registries. Each ends after an idle second.
 *
 * <p>Reactor's {@code boundedElastic} must not be used for that. Consul's and ZooKeeper's clients
 * need its threads for the answer, and an application's blocking calls may already wait in all of
 * them.
 */
public final class LookUpThreads {

  private static final int MAX_THREADS = 64;
  private static final int MAX_WAITING = 100_000;

  /**
   * With an {@code ExecutorService}, Reactor may interrupt the thread when a look-up is cancelled.
   * A load balancer cancels every look-up at its result, and then sends the call in that thread.
   */
  @SuppressWarnings("UnnecessaryMethodReference") // it hides the class of the pool
  private static final Scheduler SCHEDULER = Schedulers.fromExecutor(pool()::execute);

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
        Thread.currentThread() instanceof Worker || (keepsThread && !EventLoops.isCurrentThread())
            ? result
            : result.subscribeOn(SCHEDULER));
  }

  private static Executor pool() {
    ThreadPoolExecutor pool =
        new ThreadPoolExecutor(
            MAX_THREADS,
            MAX_THREADS,
            1,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(MAX_WAITING),
            Worker::new);
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  private static final class Worker extends Thread {

    Worker(Runnable work) {
      super(null, work, "gossip-look-up", 0, /* inheritThreadLocals= */ false);
      setDaemon(true);
    }
  }
}
