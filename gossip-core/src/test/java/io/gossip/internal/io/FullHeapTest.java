package io.gossip.internal.io;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.netty.TransportType;
import io.netty.channel.EventLoop;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class FullHeapTest {

  @Test
  void aTaskOfTheNodeDoesNotBeginWhileTheHeapIsFull() throws Exception {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx32m",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                TwoTasks.class.getName())
            .redirectErrorStream(true)
            .start();
    try {
      assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
      assertThat(new String(process.getInputStream().readAllBytes(), UTF_8))
          .contains("the second task had memory");
    } finally {
      process.destroyForcibly();
    }
  }

  /** The first task fills the heap, which is freed when the loop waits or has run the second. */
  static final class TwoTasks {

    private static volatile Object @Nullable [] rows;
    private static volatile boolean isFull;
    private static volatile boolean lackedMemory;

    public static void main(String[] arguments) throws Exception {
      EventLoop loop = Transport.of(TransportType.NIO).newLoop("full-heap");
      Thread thread = loop.submit(Thread::currentThread).get();
      CountDownLatch done = new CountDownLatch(1);
      isAtWork(thread, done); // links the calls while there is memory
      loop.execute(() -> {
        loop.execute(() -> {
          lackedMemory = rows != null;
          done.countDown();
        });
        fillHeap();
      });
      while (isAtWork(thread, done)) {
        Thread.onSpinWait();
      }
      rows = null;
      done.await();
      System.out.println(lackedMemory ? "the heap was full" : "the second task had memory");
      Runtime.getRuntime().halt(0);
    }

    private static boolean isAtWork(Thread thread, CountDownLatch done) {
      return done.getCount() > 0 && (thread.getState() != Thread.State.TIMED_WAITING || !isFull);
    }

    private static void fillHeap() {
      while (!isFull) {
        try {
          @Nullable Object[] row = new Object[1 << 16];
          row[0] = rows;
          rows = row;
        } catch (OutOfMemoryError e) {
          isFull = true;
        }
      }
    }
  }
}
