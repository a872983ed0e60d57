package io.gossip.samples.chaos;

import io.gossip.MembershipListener;
import io.gossip.membership.MembershipEvent;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/**
 * An application that reads prices through a cache all the time, and reports each new price that it
 * sees. A directory is its database. A line {@code ITEM PRICE} on its input changes a price.
 */
@EnableAutoConfiguration
@EnableCaching
public class CachingInstance {

  /** {@code price TIME ITEM PRICE}: a read has returned another price than the one before. */
  static final String PRICE = "#price";

  /** {@code contact TIME}: another member has joined, or is no longer suspected. */
  static final String CONTACT = "#contact";

  static final int ITEMS = 8;
  private static final long READ_EVERY_MILLIS = 10;

  /** Starts the application; {@code --database} names the directory. */
  public static void main(String[] args) {
    Parent.endWithParent();
    Prices prices =
        new SpringApplicationBuilder(CachingInstance.class, Prices.class)
            .web(WebApplicationType.NONE)
            .run(args)
            .getBean(Prices.class);
    new Thread(() -> read(prices), "reader").start();
    new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
        .lines()
        .map(Line::words)
        .forEach(
            words -> prices.change(Integer.parseInt(words.get(0)), Long.parseLong(words.get(1))));
  }

  @Bean
  ConcurrentMapCacheManager cacheManager() {
    return new ConcurrentMapCacheManager();
  }

  @Bean
  MembershipListener contacts() {
    return (event, view) -> {
      if (event instanceof MembershipEvent.Joined || event instanceof MembershipEvent.Recovered) {
        Line.report(CONTACT, Line.now());
      }
    };
  }

  private static void read(Prices prices) {
    long[] seen = new long[ITEMS];
    Arrays.fill(seen, -1);
    while (true) {
      for (int item = 0; item < ITEMS; item++) {
        long price = prices.of(item);
        if (price != seen[item]) {
          seen[item] = price;
          Line.report(PRICE, Line.now(), item, price);
        }
      }
      ProcessGroup.pause(READ_EVERY_MILLIS);
    }
  }

  /** Returns the price in the database; 0 if it was never changed. */
  static long stored(Path database, int item) {
    Path file = database.resolve("price-" + item);
    try {
      return Files.exists(file) ? Long.parseLong(Files.readString(file)) : 0;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static class Prices {

    private final Path database;

    Prices(Environment environment) {
      this.database = Path.of(environment.getRequiredProperty("database"));
    }

    @Cacheable("prices")
    public long of(int item) {
      long price = stored(database, item);
      ProcessGroup.pause(2); // so that evictions arrive during loads
      return price;
    }

    @CacheEvict(cacheNames = "prices", key = "#p0")
    public void change(int item, long price) {
      try {
        Path next = Files.writeString(database.resolve("next-" + item), String.valueOf(price));
        Files.move(next, database.resolve("price-" + item), StandardCopyOption.ATOMIC_MOVE);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
