package io.gossip.spring.otherregistry.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.spring.Cluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** Requests to another registry that fail or never end. */
@ExtendWith(OutputCaptureExtension.class)
class RegistryClientTest {

  private final AtomicLong now = new AtomicLong();
  private final Registry eureka = new Registry();
  private final AtomicInteger lateNews = new AtomicInteger();
  private final RegistryClient client =
      new RegistryClient(eureka, BeanLocks.NONE, lateNews::incrementAndGet, now::get);
  private final CompletableFuture<Boolean> never = new CompletableFuture<>();

  @AfterEach
  void stop() {
    never.complete(true);
    client.close();
  }

  @Test
  void anAnswerStaysRecentThroughAShortFailure() {
    assertThat(client.hasRecentAnswer("stock")).isFalse();
    client.instances("stock", false);
    eureka.isDown = true;

    now.addAndGet(Duration.ofSeconds(34).toNanos());
    assertThat(client.instances("stock", false).failure()).isNotNull();
    assertThat(client.hasRecentAnswer("stock")).isTrue();

    now.addAndGet(Duration.ofSeconds(1).toNanos());
    assertThat(client.hasRecentAnswer("stock")).isFalse();
  }

  @Test
  void theFirstRequestMayTakeLongerThanLaterOnes() {
    assertThatASlowFirstAnswerIsAwaited();
  }

  private void assertThatASlowFirstAnswerIsAwaited() {
    eureka.addInstances("10.0.0.1:81");
    eureka.gate =
        new CompletableFuture<Boolean>().completeOnTimeout(true, 1500, TimeUnit.MILLISECONDS);

    assertThat(client.instances("stock", true).values()).hasSize(1);
  }

  @Test
  void theFirstRequestForInstancesMayTakeAsLongAfterTheNamesWereRead() {
    client.services(true);

    assertThatASlowFirstAnswerIsAwaited();
  }

  @Test
  void andAlsoWhileTheRegistryIsLateWithAnotherService() {
    client.instances("books", true);
    eureka.gate = never;
    client.instances("books", true);
    await().atMost(Cluster.PATIENCE).until(() -> never.getNumberOfDependents() > 0);

    assertThatASlowFirstAnswerIsAwaited();
  }

  @Test
  void aChangeThatACallerHasMissedIsAnnouncedWhenItArrives() {
    client.instances("stock", true);
    eureka.addInstances("10.0.0.1:81");
    client.instances("stock", true);
    eureka.gate = new CompletableFuture<>();
    eureka.addInstances("10.0.0.1:82");
    assertThat(client.instances("stock", true).values()).hasSize(1);
    assertThat(lateNews).hasValue(0);

    eureka.gate.complete(true);
    await().atMost(Cluster.PATIENCE).until(() -> lateNews.get() == 1);
    assertThat(client.lastInstances("stock")).hasSize(2);
  }

  @Test
  void aRequestThatHangsIsLoggedOnceAndThenReplacedByAnother(CapturedOutput output) {
    eureka.addInstances("10.0.0.1:81");
    assertThat(client.instances("stock", false).values()).hasSize(1);
    eureka.gate = never;
    eureka.addInstances("10.0.0.1:82");

    assertThat(client.instances("stock", false).values()).hasSize(1);
    await().atMost(Cluster.PATIENCE).until(() -> never.getNumberOfDependents() > 0);
    assertThat(output).doesNotContain("did not return");

    now.addAndGet(Duration.ofSeconds(10).toNanos());
    assertThat(client.instances("stock", false).values()).hasSize(1);
    assertThat(output.getAll()).containsOnlyOnce("(no answer within 10 s)");

    eureka.gate = CompletableFuture.completedFuture(true);
    now.addAndGet(Duration.ofSeconds(20).toNanos());
    await()
        .atMost(Cluster.PATIENCE)
        .until(() -> client.instances("stock", false).values().size() == 2);
  }
}
