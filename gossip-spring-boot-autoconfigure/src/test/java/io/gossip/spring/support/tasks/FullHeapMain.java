package io.gossip.spring.support.tasks;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Fills its heap for some seconds beside two repeated tasks, of which one needs memory. */
final class FullHeapMain {

  static final String ALL_RUN = "both tasks run again";

  private record Link(@Nullable Link next) {}

  private static volatile @Nullable Link ballast;
  private static volatile CountDownLatch frugal = new CountDownLatch(1);
  private static volatile CountDownLatch hungry = new CountDownLatch(1);

  private FullHeapMain() {}

  public static void main(String[] arguments) throws InterruptedException {
    repeat("frugal", () -> frugal.countDown());
    repeat("hungry", () -> new CountDownLatch[] {hungry}.clone()[0].countDown());
    hungry.await();
    long pause = TimeUnit.MILLISECONDS.toNanos(100);
    LockSupport.parkNanos(pause);
    for (int round = 0; round < 10; round++) {
      try {
        while (true) {
          ballast = new Link(ballast);
        }
      } catch (OutOfMemoryError full) {
        LockSupport.parkNanos(pause);
      }
    }
    ballast = null;
    frugal = new CountDownLatch(1);
    hungry = new CountDownLatch(1);
    if (frugal.await(10, TimeUnit.SECONDS) && hungry.await(10, TimeUnit.SECONDS)) {
      System.out.println(ALL_RUN);
    }
  }

  private static void repeat(String name, Runnable task) {
    Background background = new Background(name);
    background.start();
    background.repeat(task, Duration.ZERO, Duration.ofMillis(200));
  }
}
