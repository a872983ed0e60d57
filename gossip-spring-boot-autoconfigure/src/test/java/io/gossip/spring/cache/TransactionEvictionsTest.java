package io.gossip.spring.cache;

import static io.gossip.spring.cache.CachePair.cache;
import static io.gossip.spring.cache.CachePair.keys;
import static io.gossip.spring.cache.CachePair.prices;
import static io.gossip.spring.cache.CachePair.proxy;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

class TransactionEvictionsTest {

  private final CachePair pair = CachePair.started("prices");
  private final Cache cache = cache(pair.here, "prices");
  private final TransactionTemplate transaction = new TransactionTemplate(new Transactions());

  @AfterEach
  void nothingStaysBoundToTheThread() {
    assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
  }

  @Test
  void evictionsAreToldTogetherAfterTheCommitAndRepeatedHere() {
    cache.put("a", "old");
    transaction.executeWithoutResult(status -> {
      cache.evict("a");
      cache.evictIfPresent("b");
      assertThat(keys(cache)).isEmpty();
      cache.put("a", "old");
      assertThat(pair.published).isEmpty();
    });
    assertThat(keys(cache)).isEmpty();
    assertThat(pair.published).containsExactly(prices("sa", "sb"));
  }

  @Test
  void aRollbackTellsTooAndAnInnerTransactionTellsAtItsOwnEnd() {
    transaction.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
    transaction.executeWithoutResult(outer -> {
      cache.evict("a");
      transaction.executeWithoutResult(inner -> cache.evict("b"));
      cache.clear();
      cache.put("a", "never committed");
      outer.setRollbackOnly();
    });
    assertThat(keys(cache)).isEmpty();
    assertThat(pair.published).containsExactly(prices("sb"), prices());
  }

  @Test
  void aTransactionAwareManagerTellsOnceWhetherOrNotItsTargetIsABean() {
    for (CacheManager target :
        List.of(new CaffeineCacheManager(), proxy(pair.here, new CaffeineCacheManager()))) {
      Cache aware =
          cache(proxy(pair.here, new TransactionAwareCacheManagerProxy(target)), "prices");
      transaction.executeWithoutResult(status -> {
        aware.evict("a");
        assertThat(aware.get("b")).isNull();
        aware.put("b", "old");
        pair.here.apply(new Eviction("prices", List.of("sb")));
      });
      assertThat(keys(aware)).isEmpty();
    }
    assertThat(pair.published).containsExactly(prices("sa"), prices("sa"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void cachePutIsToldAfterTheCommitAndItsValueStaysHere(boolean isAware) {
    CacheManager plain = new CaffeineCacheManager();
    CachePutTest.Prices prices =
        CachePutTest.prices(
            proxy(pair.here, isAware ? new TransactionAwareCacheManagerProxy(plain) : plain));
    transaction.executeWithoutResult(status -> {
      prices.change("a", () -> "new");
      assertThat(pair.published).isEmpty();
    });
    assertThat(pair.published).containsExactly(prices("sa"));
    assertThat(prices.read("a", "not loaded")).isEqualTo("new");

    transaction.executeWithoutResult(status -> {
      prices.change("a", () -> "never committed");
      status.setRollbackOnly();
    });
    assertThat(prices.read("a", "new")).isEqualTo("new");
  }

  @Test
  void cachePutThatIsRolledBackToASavepointDoesNotStay() {
    CachePutTest.Prices prices = CachePutTest.prices(proxy(pair.here, new CaffeineCacheManager()));
    transaction.executeWithoutResult(status -> {
      prices.change("a", () -> "never committed");
      TransactionSynchronizationManager.getSynchronizations()
          .forEach(each -> each.savepointRollback("savepoint"));
    });
    assertThat(prices.read("a", "old")).isEqualTo("old");
  }

  @Test
  void tooManyKeysBecomeAClear() {
    transaction.executeWithoutResult(
        status -> IntStream.range(0, TransactionEvictions.MAX_KEYS + 2).forEach(cache::evict));
    assertThat(pair.published).containsExactly(prices());
  }

  private static final class Transactions extends AbstractPlatformTransactionManager {
    private static final long serialVersionUID = 1L;

    @Override
    protected Object doGetTransaction() {
      return new Object();
    }

    @Override
    protected void doBegin(Object transaction, TransactionDefinition definition) {}

    @Override
    protected void doCommit(DefaultTransactionStatus status) {}

    @Override
    protected void doRollback(DefaultTransactionStatus status) {}
  }
}
