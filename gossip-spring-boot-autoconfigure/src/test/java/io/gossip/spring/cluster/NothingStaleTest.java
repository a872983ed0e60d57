package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.spring.Cluster;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Checks that callers do not pick an instance that has left. Its server continues to answer, so a
 * stale pick is visible: the call began after the caller's view had changed, and this server
 * answered it.
 */
@Tag("slow")
class NothingStaleTest {

  private static final int CALLS = 10;

  private record Answered(String client, long begun, String answer) {}

  private final Cluster cluster = new Cluster();
  private final Servers servers = new Servers();

  @AfterEach
  void stop() {
    servers.close(); // first: closing a context stops the event loops of Reactor
    cluster.close();
  }

  @Test
  void noKindOfClientPicksAnInstanceThatIsGoneFromTheView() throws InterruptedException {
    List<Answered> stale = staleAfterALeave(shop(Shops.Shop.class));
    assertThat(stale).isEmpty();
  }

  @Test
  void noClientWithItsOwnCachedListPicksSuchAnInstance() throws InterruptedException {
    List<Answered> stale = staleAfterALeave(shop(Shops.CachingShop.class));
    assertThat(stale).isEmpty();
  }

  @Test
  void withoutTheCacheBypassACachedListCausesStalePicks() throws InterruptedException {
    List<Answered> stale =
        staleAfterALeave(shop(Shops.CachingShop.class, "gossip.loadbalancer.bypass-cache=false"));
    assertThat(stale).isNotEmpty();
  }

  /**
   * Starts a caller whose cached lists outlast the test, and that does not avoid slow instances.
   */
  private ConfigurableApplicationContext shop(Class<?> own, String... more) {
    return cluster.plain(
        own,
        "shop",
        Stream.concat(
                Stream.of(
                    "spring.cloud.loadbalancer.cache.ttl=1h",
                    "gossip.loadbalancer.feedback.enabled=false",
                    "gossip.loadbalancer.suspect=include"),
                Stream.of(more))
            .toArray(String[]::new));
  }

  private List<Answered> staleAfterALeave(ConfigurableApplicationContext shop)
      throws InterruptedException {
    ConfigurableApplicationContext leaver =
        cluster.plain("stock", Servers.offering(servers.start("one")));
    cluster.plain("stock", Servers.offering(servers.start("two")));
    Cluster.awaitInstances(shop, "stock", 2);
    Map<String, Supplier<String>> calls = Shops.calls(shop);
    Queue<Answered> answers = new ConcurrentLinkedQueue<>();
    AtomicBoolean goOn = new AtomicBoolean(true);
    CountDownLatch warm = new CountDownLatch(CALLS * calls.size());
    ExecutorService threads = Executors.newFixedThreadPool(calls.size());
    calls.forEach((client, call) ->
        threads.execute(() -> {
          while (goOn.get()) {
            long begun = System.nanoTime();
            try {
              answers.add(new Answered(client, begun, call.get()));
              warm.countDown();
            } catch (RuntimeException e) {
              // without an answer, the picked instance is unknown
            }
          }
        }));
    assertThat(warm.await(Cluster.PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
    Cluster.node(leaver).leave(); // closing the context would stop all event loops of Reactor
    Cluster.awaitInstances(shop, "stock", 1);
    long gone = System.nanoTime();
    await()
        .atMost(Cluster.PATIENCE)
        .until(() -> calls.keySet().stream().allMatch(each -> begunSince(gone, each, answers)));
    goOn.set(false);
    threads.shutdown();
    assertThat(threads.awaitTermination(Cluster.PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
    return answers.stream().filter(each -> each.begun > gone && each.answer.equals("one")).toList();
  }

  /** Returns whether enough calls of a client began after this time to show a stale pick. */
  private static boolean begunSince(long time, String client, Queue<Answered> answers) {
    return answers.stream()
            .filter(each -> each.client.equals(client) && each.begun > time)
            .limit(CALLS)
            .count()
        == CALLS;
  }
}
