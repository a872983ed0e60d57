package io.gossip.spring.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.springframework.util.ClassUtils;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

class LookUpThreadsTest {

  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final ThreadLocal<String> TENANT = new InheritableThreadLocal<>();

  /**
   * A load balancer cancels the list when it has the first one, and the call goes on from there.
   */
  @Test
  void theCallThatFollowsALookUpIsNotInterruptedWhenTheLookUpIsCancelled() {
    CompletableFuture<Boolean> calling = new CompletableFuture<>();
    CompletableFuture<Boolean> cancelled = new CompletableFuture<>();
    CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
    Disposable lookUp =
        LookUpThreads.run(() -> "instances", /* keepsThread= */ false)
            .flux()
            .subscribe(instances -> {
              calling.complete(true);
              cancelled.join();
              interrupted.complete(Thread.interrupted());
            });
    calling.join();

    lookUp.dispose();
    cancelled.complete(true);

    assertThat(interrupted.join()).isFalse();
  }

  @Test
  void lookUpDoesNotWaitBehindThoseThatWaitForARegistry() {
    CompletableFuture<String> registry = new CompletableFuture<>();
    try {
      for (int i = 0; i < 1_000; i++) {
        LookUpThreads.run(registry::join, /* keepsThread= */ false).subscribe();
      }

      assertThat(LookUpThreads.run(() -> "instances", /* keepsThread= */ false).block(PATIENCE))
          .isEqualTo("instances");
    } finally {
      registry.complete("late");
    }
  }

  @Test
  void lookUpThatFollowsFromAnotherStaysInItsThread() {
    Mono<Thread> thread = LookUpThreads.run(Thread::currentThread, /* keepsThread= */ false);

    assertThat(thread.flatMap(first -> thread.map(first::equals)).block(PATIENCE)).isTrue();
  }

  /** In an executable jar or a WAR, the JVM's own class loader does not see the application. */
  @Test
  void lookUpHasTheClassLoaderOfItsCallerButNotItsThreadLocals() {
    ClassLoader application = new ClassLoader() {};
    ClassLoader before = ClassUtils.overrideThreadContextClassLoader(application);
    TENANT.set("ada");
    try {
      Callable<Object[]> seen =
          () -> new Object[] {Thread.currentThread().getContextClassLoader(), TENANT.get()};

      assertThat(LookUpThreads.run(seen, /* keepsThread= */ false).block(PATIENCE))
          .containsExactly(application, null);
    } finally {
      TENANT.remove();
      ClassUtils.overrideThreadContextClassLoader(before);
    }
  }
}
