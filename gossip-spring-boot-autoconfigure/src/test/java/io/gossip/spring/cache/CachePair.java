package io.gossip.spring.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.Messages;
import io.gossip.Subscription;
import io.gossip.membership.NodeId;
import io.gossip.message.MessageListener;
import io.gossip.message.MessageRefusedException;
import io.gossip.message.MessageStats;
import io.gossip.message.Publication;
import io.gossip.message.ReceivedMessage;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.AnnotationCacheOperationSource;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.SimpleCacheResolver;

/** The caches of two members, in virtual time. What the first one publishes arrives at once. */
final class CachePair implements Messages {

  final List<List<Eviction>> published = new ArrayList<>();
  final SharedCaches here;
  final SharedCaches there;
  final EvictionReceiver receiver;
  final LostMembers lostMembers;
  final Queue<MessageRefusedException.Reason> refusals = new ArrayDeque<>();

  boolean isCutOff;

  private record Timer(long dueAt, Runnable task) {}

  private final List<Timer> timers = new ArrayList<>();
  private long now;

  CachePair(String... names) {
    here = new SharedCaches(List.of(names), () -> now, this::schedule, Runnable::run);
    there = new SharedCaches(List.of(names), () -> now, this::schedule, Runnable::run);
    CacheClears clears = new CacheClears(there);
    receiver = new EvictionReceiver(there, clears);
    lostMembers = new LostMembers(there, clears, () -> isCutOff);
  }

  static CachePair started(String... names) {
    CachePair pair = new CachePair(names);
    pair.here.sender().start(pair);
    return pair;
  }

  static CacheManager proxy(SharedCaches caches, CacheManager manager) {
    return (CacheManager)
        new CacheManagers(caches).postProcessAfterInitialization(manager, "manager");
  }

  static Cache cache(CacheManager manager, String name) {
    return Objects.requireNonNull(manager.getCache(name));
  }

  static Cache cache(SharedCaches caches, String name) {
    return cache(proxy(caches, new ConcurrentMapCacheManager()), name);
  }

  /** Returns a proxy that applies the cache annotations of a bean. */
  static Object cached(CacheManager manager, Object bean) {
    return resolved(new SimpleCacheResolver(manager), bean);
  }

  static Object resolved(CacheResolver resolver, Object bean) {
    CacheInterceptor interceptor = new CacheInterceptor();
    interceptor.setCacheOperationSource(new AnnotationCacheOperationSource());
    interceptor.setCacheResolver(resolver);
    interceptor.afterSingletonsInstantiated();
    ProxyFactory factory = new ProxyFactory(bean);
    factory.addAdvice(CacheAnnotations.marking(interceptor));
    return factory.getProxy();
  }

  static Set<Object> keys(Cache cache) {
    Object store = cache.getNativeCache();
    Map<?, ?> entries =
        store instanceof com.github.benmanes.caffeine.cache.Cache<?, ?> caffeine
            ? caffeine.asMap()
            : (Map<?, ?>) store;
    return Set.copyOf(entries.keySet());
  }

  static List<Eviction> prices(String... keys) {
    return List.of(new Eviction("prices", List.of(keys)));
  }

  void passSecond() {
    now += 1_000_000_000;
    List<Timer> due = timers.stream().filter(timer -> timer.dueAt <= now).toList();
    timers.removeAll(due);
    due.forEach(timer -> timer.task.run());
  }

  void passSeconds(int seconds) {
    IntStream.range(0, seconds).forEach(_ -> passSecond());
  }

  private void schedule(Runnable task, Duration delay) {
    timers.add(new Timer(now + delay.toNanos(), task));
  }

  void deliver(boolean own, String name, byte[] payload) {
    receiver.onMessage(new ReceivedMessage(new NodeId("here"), own, name, payload, Duration.ZERO));
  }

  @Override
  public Publication publish(String name, byte[] payload) {
    assertThat(name.length() + payload.length).isLessThanOrEqualTo(MAX_BYTES);
    if (!refusals.isEmpty()) {
      throw new MessageRefusedException(refusals.remove(), Duration.ofMillis(1), "refused");
    }
    published.add(Objects.requireNonNull(Eviction.read(payload)));
    deliver(false, name, payload);
    return new Publication(1, new CompletableFuture<>());
  }

  @Override
  public Subscription subscribe(MessageListener listener) {
    throw new UnsupportedOperationException();
  }

  @Override
  public MessageStats stats() {
    throw new UnsupportedOperationException();
  }
}
