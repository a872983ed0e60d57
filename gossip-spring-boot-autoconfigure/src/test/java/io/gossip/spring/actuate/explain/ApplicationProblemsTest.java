package io.gossip.spring.actuate.explain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.membership.Problem;
import io.gossip.spring.Cluster;
import io.gossip.spring.event.MembersChangedEvent;
import io.gossip.spring.service.StatusCause;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;

/** Code of the application that does not return. The checks are given a later time. */
@ExtendWith(OutputCaptureExtension.class)
class ApplicationProblemsTest {
  private static final BlockingQueue<ConfigurableApplicationContext> BLOCKED =
      new LinkedBlockingQueue<>();
  private static volatile CountDownLatch release = new CountDownLatch(0);

  private final Cluster cluster = new Cluster();

  record SlowRunner(ConfigurableApplicationContext context) implements CommandLineRunner {
    @Override
    public void run(String... arguments) throws InterruptedException {
      BLOCKED.add(context);
      release.await();
    }
  }

  record SlowListener(ConfigurableApplicationContext context) {
    @EventListener
    void onChange(MembersChangedEvent event) throws InterruptedException {
      BLOCKED.add(context);
      release.await();
    }
  }

  @BeforeEach
  void block() {
    BLOCKED.clear();
    release = new CountDownLatch(1);
  }

  @AfterEach
  void close() {
    release.countDown();
    cluster.close();
  }

  @Test
  void runnerThatNeverReturnsIsTheReasonHereAndAtCallers(CapturedOutput log)
      throws InterruptedException {
    CompletableFuture<?> start =
        CompletableFuture.runAsync(() -> cluster.web(SlowRunner.class, "orders"));
    ConfigurableApplicationContext orders = blocked();
    ApplicationProblems problems = withoutOwnChecks(orders);
    problems.check(later(0));
    assertThat(problems.current()).noneMatch(each -> each.kind() == Problem.Kind.NOT_READY);

    problems.check(later(61));
    assertThat(log).contains("Service orders is still announced as STARTING", "CommandLineRunner");
    assertThat(Cluster.node(orders).state().get(StatusCause.KEY)).contains("CommandLineRunner");

    release.countDown();
    start.join();
    problems.check(later(200));
    assertThat(problems.current()).noneMatch(each -> each.kind() == Problem.Kind.NOT_READY);
    assertThat(Cluster.node(orders).state()).doesNotContainKey(StatusCause.KEY);
  }

  @Test
  void eventListenerThatBlocksIsNamedUntilItReturns() throws InterruptedException {
    cluster.plain(SlowListener.class, "orders");
    cluster.plain("stock");
    ApplicationProblems problems = withoutOwnChecks(blocked());
    problems.check(later(30));
    assertThat(problems.current())
        .asString()
        .contains("SlowListener.onChange", "has been busy for");
    release.countDown();
    await()
        .untilAsserted(() -> {
          problems.check(later(30));
          assertThat(problems.current()).asString().doesNotContain("SlowListener");
        });
  }

  private static ConfigurableApplicationContext blocked() throws InterruptedException {
    return Objects.requireNonNull(BLOCKED.poll(1, TimeUnit.MINUTES));
  }

  private static ApplicationProblems withoutOwnChecks(ConfigurableApplicationContext context) {
    ApplicationProblems problems = context.getBean(ApplicationProblems.class);
    problems.stop();
    return problems;
  }

  private static long later(int seconds) {
    return System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
  }
}
