package io.gossip.spring.bench;

import io.gossip.spring.autoconfigure.GossipAutoConfiguration;
import io.gossip.spring.autoconfigure.GossipCacheAutoConfiguration;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;

/** A hit in a Caffeine cache of 1,024 entries, through {@code @Cacheable}. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(
    value = 2,
    jvmArgs = {"-Xms256m", "-Xmx256m", "-XX:+AlwaysPreTouch"})
@Warmup(iterations = 6, time = 1)
@Measurement(iterations = 5, time = 1)
public class CacheHitBenchmark {

  private static final int ENTRIES = 1_024;

  /** Whether the application has the starter. */
  @Param({"false", "true"})
  public boolean starter;

  private ConfigurableApplicationContext context;
  private Catalog catalog;
  private long calls;

  /** A composed key. */
  public record Sku(long id, String shop) {}

  /** The application. */
  @EnableCaching
  @ImportAutoConfiguration({
    GossipAutoConfiguration.class,
    GossipCacheAutoConfiguration.class,
    CacheAutoConfiguration.class
  })
  public static class Catalog {

    /** Uses a listed cache. */
    @Cacheable("titles")
    public String title(long id) {
      return "title " + id;
    }

    /** Uses a listed cache. */
    @Cacheable("prices")
    public String price(Sku sku) {
      return "price " + sku;
    }

    /** Uses a cache that is not listed. */
    @Cacheable("notes")
    public String note(long id) {
      return "note " + id;
    }
  }

  /** Starts the application. */
  @Setup
  public void start() {
    context =
        new SpringApplicationBuilder(Catalog.class)
            .web(WebApplicationType.NONE)
            .properties(
                "gossip.enabled=" + starter,
                "gossip.cache.names=titles,prices",
                "gossip.bind.host=127.0.0.1",
                "gossip.bind.port=0",
                "logging.level.root=error",
                "spring.main.banner-mode=off",
                "spring.application.name=catalog",
                "spring.cloud.config.enabled=false",
                "spring.cache.type=caffeine",
                "spring.cache.caffeine.spec=expireAfterWrite=10m")
            .run();
    catalog = context.getBean(Catalog.class);
  }

  /** Ends the application. */
  @TearDown
  public void stop() {
    context.close();
  }

  /** Reads by a {@code Long}. */
  @Benchmark
  public String longKey() {
    return catalog.title(calls++ % ENTRIES);
  }

  /** Reads by a record. */
  @Benchmark
  public String recordKey() {
    return catalog.price(new Sku(calls++ % ENTRIES, "north"));
  }

  /** Reads from a cache that is not listed. */
  @Benchmark
  public String notListed() {
    return catalog.note(calls++ % ENTRIES);
  }
}
