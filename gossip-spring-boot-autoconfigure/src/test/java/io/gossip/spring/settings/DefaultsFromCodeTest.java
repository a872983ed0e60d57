package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.local;
import static io.gossip.spring.settings.Applications.member;
import static io.gossip.spring.settings.Applications.set;
import static io.gossip.spring.settings.Applications.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;

/** Defaults that Spring Boot's binder would damage. */
class DefaultsFromCodeTest {

  static class Sites {
    private final Map<String, Shop.Server> sites = new HashMap<>();
    private final List<Shop.Server> spares = new ArrayList<>();
    private final Map<String, Map<String, Integer>> prices = new HashMap<>();
    private long millis = 5000;

    Sites() {
      Shop.Server home = new Shop.Server();
      home.setHost("home");
      sites.put("main", home);
      spares.add(home);
    }

    public List<Shop.Server> getSpares() {
      return spares;
    }

    public Map<String, Shop.Server> getSites() {
      return sites;
    }

    public Map<String, Map<String, Integer>> getPrices() {
      return prices;
    }

    public long getTimeout() {
      return millis;
    }

    public void setTimeout(long seconds) {
      millis = seconds * 1000;
    }
  }

  static class Hosts {
    private static final List<String> USUAL =
        Collections.synchronizedList(new ArrayList<>(List.of("usual")));

    private List<String> hosts = USUAL;

    public List<String> getHosts() {
      return hosts;
    }

    public void setHosts(List<String> hosts) {
      this.hosts = hosts;
    }
  }

  @Test
  void entryFromCodeKeepsItsOtherPartsThroughARestartAndADeletion(@TempDir Path folder) {
    record Filled() {
      @Bean
      @ConfigurationProperties("shop")
      Sites sites() {
        Sites sites = new Sites();
        Shop.Server added = new Shop.Server();
        added.setHost("away");
        added.setPort(80);
        sites.getSites().put("added", added);
        sites.getPrices().put("tea", Map.of("small", 2, "large", 3));
        return sites;
      }
    }
    ApplicationContextRunner stored =
        member("shop", Filled.class)
            .withPropertyValues("gossip.settings.file=" + folder.resolve("file"));
    stored.run(context ->
        settings(context)
            .update(
                Map.of(
                    "shop.sites.main.port",
                    "1",
                    "shop.sites.added.port",
                    "2",
                    "shop.prices.tea.large",
                    "4")));

    stored.run(context -> {
      Sites bean = context.getBean(Sites.class);
      assertThat(bean.getSites().values())
          .map(each -> each.getHost() + ":" + each.getPort())
          .containsExactlyInAnyOrder("home:1", "away:2");
      assertThat(bean.getPrices()).containsEntry("tea", Map.of("small", 2, "large", 4));

      settings(context).remove("shop.sites.added.port");
      settings(context).remove("shop.prices.tea.large");
      assertThat(bean.getSites().values())
          .map(Shop.Server::getPort)
          .containsExactlyInAnyOrder(1, 80);
      assertThat(bean.getPrices()).containsEntry("tea", Map.of("small", 2, "large", 3));
    });
  }

  @Test
  void oneFieldOfAnElementOfAListIsRefused() {
    application()
        .run(context ->
            assertThatThrownBy(() -> set(context, "shop.spares[0].port", "1"))
                .hasMessageContaining("lose [host]"));
  }

  @Test
  void poolStartsWithAStoredCoreSizeAboveItsMaximumFromCode(@TempDir Path folder) {
    record Pools() {
      @Bean
      @ConfigurationProperties("pool")
      ThreadPoolExecutor pool() {
        return new ThreadPoolExecutor(2, 4, 1, TimeUnit.MINUTES, new SynchronousQueue<>());
      }
    }
    ApplicationContextRunner stored =
        member("shop", Pools.class)
            .withPropertyValues("gossip.settings.file=" + folder.resolve("file"));
    stored.run(context ->
        settings(context)
            .update(Map.of("pool.maximum-pool-size", "20", "pool.core-pool-size", "10")));

    stored.run(context -> {
      ThreadPoolExecutor pool = context.getBean(ThreadPoolExecutor.class);
      assertThat(pool.getCorePoolSize()).isEqualTo(10);

      settings(context).remove("pool.core-pool-size");
      settings(context).remove("pool.maximum-pool-size");
      assertThat(pool.getMaximumPoolSize()).isEqualTo(4);
    });
  }

  @Test
  void deletionDoesNotConvertTheDefaultOnceMore() {
    application()
        .run(context -> {
          set(context, "shop.timeout", "7");
          assertThat(context.getBean(Sites.class).getTimeout()).isEqualTo(7000);

          settings(context).remove("shop.timeout");
          assertThat(context.getBean(Sites.class).getTimeout()).isEqualTo(5000);
        });
  }

  @Test
  void trialLeavesAListAloneThatAllObjectsShare() {
    application()
        .run(context -> {
          set(context, "pool.hosts", "other");
          assertThat(context.getBean(Hosts.class).getHosts()).containsExactly("other");
          assertThat(Hosts.USUAL).containsExactly("usual");

          settings(context).remove("pool.hosts");
          assertThat(context.getBean(Hosts.class).getHosts()).containsExactly("usual");
        });
  }

  private static ApplicationContextRunner application() {
    record Beans() {
      @Bean
      @ConfigurationProperties("shop")
      Sites sites() {
        return new Sites();
      }

      @Bean
      @ConfigurationProperties("pool")
      Hosts hosts() {
        return new Hosts();
      }
    }
    return local(Beans.class);
  }
}
