package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.local;
import static io.gossip.spring.settings.Applications.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.spring.Cluster;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.context.scope.GenericScope;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.context.event.EventListener;
import org.springframework.messaging.SubscribableChannel;
import org.springframework.messaging.support.ExecutorSubscribableChannel;
import org.springframework.messaging.support.GenericMessage;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.Assert;

/** Beans of the refresh scope whose old instance must stay. */
class KeptInstancesTest {

  @Retention(RetentionPolicy.RUNTIME)
  @interface KafkaListener {}

  static class Prices {
    private final int limit;

    Prices(int limit) {
      this.limit = limit;
    }

    int limit() {
      return limit;
    }
  }

  static class Orders extends Prices {
    Orders(int limit) {
      super(limit);
    }

    @KafkaListener
    void on(String order) {}
  }

  static class XxlJobExecutor extends Prices {
    XxlJobExecutor(int limit) {
      super(limit);
    }
  }

  static class Polling extends Prices {
    Polling(int limit, ScheduledThreadPoolExecutor timer) {
      super(limit);
      timer.scheduleAtFixedRate(() -> {}, 1, 1, TimeUnit.DAYS);
    }
  }

  static class WarmedUp extends Prices implements CommandLineRunner {
    final Map<String, Integer> table = new HashMap<>();

    WarmedUp(int limit) {
      super(limit);
    }

    @Override
    public void run(String... arguments) {
      table.put("tea", limit());
    }
  }

  static class Printing extends Prices implements CommandLineRunner {
    Printing(int limit) {
      super(limit);
    }

    @Override
    public void run(String... arguments) {
      System.out.println(limit());
    }
  }

  static class OpenPrices extends Prices implements DisposableBean {
    OpenPrices(int limit) {
      super(limit);
    }

    @Override
    public void destroy() {}
  }

  record Beans(IntFunction<Prices> creation) {
    @Bean
    @RefreshScope
    Prices prices(@Value("${shop.limit:1}") int limit) {
      return creation.apply(limit);
    }
  }

  private volatile boolean isDown;

  @Test
  void consumerOfABrokerIsNotDoubled() {
    with(Orders::new)
        .run(context -> {
          assertThat(set(context, "shop.limit", "5").needRestart().get("local"))
              .contains("listener");
          assertThat(context.getBean(Prices.class).limit()).isOne();
        });
  }

  @Test
  void executorThatCannotStartTwiceStays() {
    with(limit -> new XxlJobExecutor(limit) {})
        .run(context -> {
          assertThat(set(context, "shop.limit", "5").needRestart()).containsKey("local");
          assertThat(context.getBean(Prices.class).limit()).isOne();
        });
  }

  @Test
  void jobThatNothingCancelsIsNotDoubled() {
    ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);
    with(limit -> new Polling(limit, timer))
        .withBean(
            ScheduledThreadPoolExecutor.class,
            () -> timer,
            bean -> bean.setDestroyMethodName("shutdownNow"))
        .run(context -> {
          assertThat(set(context, "shop.limit", "5").needRestart().get("local"))
              .contains("destroy method");
          assertThat(timer.getQueue()).hasSize(1);
        });
  }

  @Test
  void beanThatCannotBeBuiltAtAllGoesOnAsItWas() {
    with(Prices::new)
        .run(context -> {
          set(context, "shop.limit", "2");
          isDown = true;
          assertThat(set(context, "shop.limit", "5").refused()).containsKey("local");
          assertThat(context.getBean(Prices.class).limit()).isEqualTo(2);
          assertThat(context.getBean(GenericScope.class).getErrors()).isEmpty();
          isDown = false;
          assertThat(set(context, "shop.limit", "5").applied()).isOne();
          assertThat(context.getBean(Prices.class).limit()).isEqualTo(5);
        });
  }

  @Test
  void destroyedBeanIsHealthyAsSoonAsItCanBeBuiltAgain() {
    with(OpenPrices::new)
        .run(context -> {
          isDown = true;
          set(context, "shop.limit", "5");
          isDown = false;
          assertThat(context.getBean(Prices.class).limit()).isOne();
          assertThat(context.getBean(GenericScope.class).getErrors()).isEmpty();
        });
  }

  @Test
  void runnerThatHasFilledItsBeanStays() {
    with(WarmedUp::new)
        .run(context -> {
          assertThat(set(context, "shop.limit", "5").needRestart().get("local"))
              .contains("@PostConstruct");
          assertThat(context.getBean(Prices.class).limit()).isOne();
        });
  }

  @Test
  void runnerThatKeepsNothingFollows() {
    with(Printing::new)
        .run(context -> {
          assertThat(set(context, "shop.limit", "5").applied()).isOne();
          assertThat(context.getBean(Prices.class).limit()).isEqualTo(5);
        });
  }

  @Test
  void beanWithoutAProxyStaysWhileASingletonHoldsIt() {
    record Direct() {
      @Bean
      @RefreshScope(proxyMode = ScopedProxyMode.NO)
      Prices prices(@Value("${shop.limit:1}") int limit) {
        return new OpenPrices(limit);
      }
    }
    record Holder(Prices prices) {}
    local(Direct.class, Holder.class)
        .run(context -> {
          assertThat(set(context, "shop.limit", "5").needRestart()).containsKey("local");
          assertThat(context.getBean(Prices.class))
              .isSameAs(context.getBean(Holder.class).prices());
        });
  }

  @Test
  @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void writeInsideAScopedBeanDoesNotWaitForAListenerThatEmptiesTheScope() {
    record Writing(GenericScope scope, AtomicBoolean wasTold) {
      @Bean
      @RefreshScope
      Runnable writer(ClusterSettings settings) {
        return () -> settings.set("shop.limit", "5");
      }

      @EventListener
      @SuppressWarnings({"UnusedMethod", "UnusedVariable"}) // Spring calls it
      void on(SettingsChangedEvent event) {
        scope.destroy();
        wasTold.set(true);
      }
    }
    local(Writing.class)
        .withBean(AtomicBoolean.class, AtomicBoolean::new)
        .run(context -> {
          context.getBean("writer", Runnable.class).run();
          assertThat(context.getEnvironment().getProperty("shop.limit")).isEqualTo("5");
          await().atMost(Cluster.PATIENCE).untilTrue(context.getBean(AtomicBoolean.class));
        });
  }

  private ApplicationContextRunner with(IntFunction<Prices> creation) {
    return local()
        .withBean(
            Beans.class,
            () ->
                new Beans(limit -> {
                  Assert.state(!isDown, "the database is down");
                  return creation.apply(limit);
                }));
  }

  static class Subscriber {
    Subscriber(SubscribableChannel channel, String greeting) {
      channel.subscribe(message -> ((StringBuilder) message.getPayload()).append(greeting));
    }
  }

  @Test
  void beanThatSubscribesByHandIsNotDoubled() {
    record Subscribed() {
      @Bean
      SubscribableChannel channel() {
        return new ExecutorSubscribableChannel();
      }

      @Bean
      @RefreshScope
      Subscriber subscriber(
          SubscribableChannel channel, @Value("${shop.greeting:old}") String greeting) {
        return new Subscriber(channel, greeting);
      }
    }
    local(Subscribed.class)
        .run(context -> {
          SettingOutcome outcome = set(context, "shop.greeting", "new");
          StringBuilder handled = new StringBuilder();
          context.getBean(SubscribableChannel.class).send(new GenericMessage<>(handled));

          assertThat(handled).hasToString("old");
          assertThat(outcome.needRestart().get("local")).contains("subscription");
        });
  }

  static class Worker {
    Worker(String name) {
      new Thread(() -> {}, name).start();
    }
  }

  @Test
  void norIsOneThatStartsAThread() {
    record Working() {
      @Bean
      @RefreshScope
      Worker worker(@Value("${shop.name:old}") String name) {
        return new Worker(name);
      }
    }
    local(Working.class)
        .run(context ->
            assertThat(set(context, "shop.name", "new").needRestart()).containsKey("local"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void beanThatWouldCloseASingletonIsNotBuiltAgain(boolean closesPool) {
    record SharedPool() {
      @Bean
      ExecutorService pool() {
        return Executors.newSingleThreadExecutor();
      }

      @Bean
      @RefreshScope
      PoolClient client(
          ExecutorService pool,
          @Value("${closes}") boolean closes,
          @Value("${shop.limit:1}") int unused) {
        return new PoolClient(pool, closes);
      }
    }
    local(SharedPool.class)
        .withPropertyValues("closes=" + closesPool)
        .run(context -> {
          SettingOutcome outcome = set(context, "shop.limit", "2");
          assertThat(context.getBean(PoolClient.class).works()).isTrue();
          assertThat(outcome.complete()).isEqualTo(!closesPool);
          assertThat(outcome.needRestart().values())
              .allMatch(why -> why.contains("would close bean pool"));
        });
  }

  @Test
  void beanIsNotBuiltAgainWhileASingletonKeepsAPartOfIt() {
    local(ScopedCaches.class, CacheKeeper.class)
        .run(context -> {
          assertThat(set(context, "shop.limit", "2").needRestart().get("local"))
              .contains("CacheKeeper");
          assertThat(context.getBean(CacheManager.class).getCache("prices"))
              .isSameAs(context.getBean(CacheKeeper.class).prices);
        });
  }

  @Test
  void itIsIfTheSingletonHasOnlyUsedThatPart() {

    local(ScopedCaches.class, Warmer.class)
        .run(context -> assertThat(set(context, "shop.limit", "2").complete()).isTrue());
  }

  @Test
  void beanIsNotBuiltAgainIfASingletonHasSetItUp() {
    local(ScopedCaches.class, CacheNames.class)
        .run(context -> {
          assertThat(set(context, "shop.limit", "2").needRestart().get("local"))
              .contains("CacheNames");
          assertThat(context.getBean(CacheManager.class).getCacheNames()).containsExactly("prices");
        });
  }

  @Test
  void beanThatCollectsJobsForItsScheduleKeepsThem() {
    local(Outbox.class)
        .run(context -> {
          context.getBean(Outbox.class).accept("mail");
          assertThat(set(context, "shop.limit", "2").needRestart().get("local"))
              .contains("field jobs");
          assertThat(context.getBean(Outbox.class).flush()).isEqualTo("mail");
        });
    local(ClosingOutbox.class)
        .run(context -> assertThat(set(context, "shop.limit", "2").complete()).isTrue());
  }

  @Test
  void soDoesOneThatCountsInAMapButNotACache() {
    local(Views.class, Lengths.class)
        .run(context -> {
          context.getBean(Views.class).count("tea");
          assertThat(context.getBean(Lengths.class).of("tea")).isEqualTo(4);

          assertThat(set(context, "shop.limit", "2").needRestart()).containsKey("local");

          assertThat(context.getBean(Views.class).flush()).containsEntry("tea", 1);
          assertThat(context.getBean(Lengths.class).of("tea")).isEqualTo(5);
        });
  }

  @Test
  void beanThatAddsItselfToAStaticListIsThereOnce() {
    local(Discount.class)
        .run(context -> {
          assertThat(set(context, "shop.limit", "2").needRestart()).containsKey("local");
          assertThat(Discounts.ALL).hasSize(1);
        });
  }

  @RefreshScope
  static class Outbox {
    @Value("${shop.limit:1}")
    int limit;

    private final Queue<String> jobs = new ConcurrentLinkedQueue<>();

    void accept(String job) {
      jobs.add(job);
    }

    @Scheduled(cron = "0 0 0 29 2 *")
    String flush() {
      return String.valueOf(jobs.poll());
    }
  }

  @RefreshScope
  static class Views {
    @Value("${shop.limit:1}")
    int limit;

    private final Map<String, Integer> counts = new HashMap<>();

    void count(String page) {
      counts.merge(page, 1, Integer::sum);
    }

    @Scheduled(cron = "0 0 0 29 2 *")
    Map<String, Integer> flush() {
      Map<String, Integer> written = Map.copyOf(counts);
      counts.clear();
      return written;
    }
  }

  @RefreshScope
  static class Lengths {
    @Value("${shop.limit:1}")
    int added;

    private final Map<String, Integer> cache = new HashMap<>();

    int of(String text) {
      return cache.computeIfAbsent(text, same -> text.length() + added);
    }

    @Scheduled(cron = "0 0 0 29 2 *")
    void expire() {
      cache.keySet().clear();
    }
  }

  @RefreshScope
  static class ClosingOutbox extends Outbox implements AutoCloseable {
    @Override
    public void close() {
      flush();
    }
  }

  @RefreshScope
  static class Discount implements InitializingBean {
    @Value("${shop.limit:1}")
    int limit;

    @Override
    public void afterPropertiesSet() {
      Discounts.add(this);
    }
  }

  static final class Discounts {
    static final List<Discount> ALL = new ArrayList<>();

    private Discounts() {}

    static void add(Discount discount) {
      ALL.add(discount);
    }
  }

  static class CacheNames {
    CacheNames(ConcurrentMapCacheManager caches) {
      caches.setCacheNames(List.of("prices"));
    }
  }

  record Warmer(CacheManager caches) {
    Warmer {
      Objects.requireNonNull(caches.getCache("prices")).put("tea", 1);
    }
  }

  static class ScopedCaches {
    @Bean
    @RefreshScope
    ConcurrentMapCacheManager caches(@Value("${shop.limit:1}") int unused) {
      return new ConcurrentMapCacheManager();
    }
  }

  static class CacheKeeper {
    final Cache prices;

    CacheKeeper(CacheManager caches) {
      prices = Objects.requireNonNull(caches.getCache("prices"));
    }
  }

  static class PoolClient implements AutoCloseable {
    final ExecutorService pool;
    final List<ExecutorService> owned;

    PoolClient(ExecutorService pool, boolean ownsIt) {
      this.pool = pool;
      owned = List.of(ownsIt ? pool : Executors.newSingleThreadExecutor());
    }

    boolean works() {
      return !pool.isShutdown();
    }

    @Override
    public void close() {
      for (ExecutorService each : owned) {
        each.shutdown();
      }
    }
  }
}
