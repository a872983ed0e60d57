package io.gossip.spring.support.tasks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class BackgroundTest {

  private static final String NAME = "background-test";
  private static final Duration SHORT = Duration.ofMillis(5);

  private final Background background = new Background(NAME);
  private final List<String> done = new CopyOnWriteArrayList<>();

  @BeforeEach
  void start() {
    background.start();
  }

  @AfterEach
  void stop() {
    background.stop();
  }

  static List<Throwable> anything() {
    return List.of(new IOException("as a test"), new AssertionError("as a test"));
  }

  @ParameterizedTest
  @MethodSource("anything")
  void repeatedTaskThatThrowsAndInterruptsGoesOnAndIsLoggedOnce(
      Throwable thrown, CapturedOutput output) {
    long before = Background.failures();
    List<Boolean> interrupted = new CopyOnWriteArrayList<>();
    background.repeat(
        () -> {
          interrupted.add(Thread.currentThread().isInterrupted());
          Thread.currentThread().interrupt();
          BackgroundTest.<RuntimeException>sneakily(thrown);
        },
        Duration.ZERO,
        SHORT);

    await().until(() -> interrupted.size() > 3);
    assertThat(Background.failures()).isGreaterThanOrEqualTo(before + 3);
    assertThat(List.copyOf(interrupted)).containsOnly(false);
    assertThat(output.getAll()).containsOnlyOnce("A task of thread " + NAME + " has failed");
  }

  @Test
  void singleTaskIsTriedAgainOnlyIfItHasRunOutOfMemory() {
    background.soon(() -> {
      done.add("wrong");
      throw new IllegalStateException("as a test");
    });
    AtomicInteger attempts = new AtomicInteger();
    background.soon(() -> {
      if (attempts.incrementAndGet() == 1) {
        throw new OutOfMemoryError("as a test");
      }
      done.add("hungry");
    });

    await().until(() -> done.contains("hungry"));
    assertThat(done).containsExactly("wrong", "hungry");
  }

  @Test
  void tasksRunInTheOrderOfTheirTimesAndTheThreadEndsWhenNoneIsLeft() {
    background.after(() -> done.add("later"), Duration.ofMillis(500));
    background.once(() -> done.add("dropped"), Duration.ZERO);
    background.soon(() -> done.add("first"));
    background.soon(() -> done.add("second"));

    await().until(() -> done.size() == 3 && !hasThread());
    background.soon(() -> background.once(() -> done.add("planned by a task"), SHORT));

    await().until(() -> done.size() == 4);
    assertThat(done).containsExactly("first", "second", "later", "planned by a task");
  }

  @Test
  void stopInterruptsTheCurrentTaskAndDropsTheOthers() {
    background.soon(() -> {
      try {
        done.add("begun");
        new CountDownLatch(1).await();
      } catch (InterruptedException e) {
        done.add("interrupted");
      }
    });
    background.soon(() -> done.add("dropped"));
    await().until(() -> !done.isEmpty());

    background.stop();

    await().until(() -> !hasThread());
    assertThat(done).containsExactly("begun", "interrupted");
  }

  @Test
  @Tag("slow")
  void repeatedTasksGoOnAfterTheHeapWasFull(@TempDir Path folder) throws Exception {
    Path output = folder.resolve("output");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx32m",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                FullHeapMain.class.getName())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(process.waitFor(90, TimeUnit.SECONDS)).isTrue();
      assertThat(Files.readString(output)).contains(FullHeapMain.ALL_RUN);
    } finally {
      process.destroyForcibly();
    }
  }

  private static boolean hasThread() {
    return Thread.getAllStackTraces().keySet().stream()
        .anyMatch(each -> each.getName().equals(NAME));
  }

  @SuppressWarnings("unchecked") // the cast is what hides a checked exception from the compiler
  private static <T extends Throwable> void sneakily(Throwable thrown) throws T {
    throw (T) thrown;
  }
}
