package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.configured;
import static io.gossip.spring.settings.Applications.local;
import static io.gossip.spring.settings.Applications.member;
import static io.gossip.spring.settings.Applications.set;
import static io.gossip.spring.settings.Applications.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossip.spring.Cluster;
import jakarta.annotation.PostConstruct;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.SingletonTargetSource;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.util.Assert;

class LiveBeansTest {
  public static class Codes {
    final List<String> parsed = new ArrayList<>();
    private String text = "a";
    private String url = "http://x";

    public String getText() {
      return text;
    }

    public void setText(String text) {
      this.text = text;
    }

    public String getUrl() {
      return url;
    }

    public void setUrl(String url) {
      this.url = url;
    }

    @PostConstruct
    void parse() {
      parsed.addAll(List.of(text.split(" ", -1)));
      url += "/api";
      Assert.isTrue(!text.contains("!"), "no code");
    }
  }

  public static class Constants {
    static int most = 10;

    public int getMost() {
      return most;
    }

    public void setMost(int value) {
      most = value;
    }
  }

  public static class OpenCodes extends Codes implements AutoCloseable {
    boolean isClosed;

    @Override
    public void close() {
      isClosed = true;
    }
  }

  @Test
  void valuesFromCodeStayAndReturnAfterADeletion() {
    local(Shop.bean())
        .run(context -> {
          Shop shop = context.getBean(Shop.class);
          settings(context).set("shop.prices.tea", "2");
          assertThat(shop.getLimit()).isEqualTo(7);
          assertThat(shop.getPrices()).isEqualTo(Map.of("water", 1, "tea", 2));
          settings(context).update(Map.of("shop.limit", "8", "shop.prices.water", "3"));
          settings(context).values().keySet().forEach(settings(context)::remove);
          assertThat(shop.getLimit()).isEqualTo(7);
          assertThat(shop.getPrices()).isEqualTo(Map.of("water", 1));
        });
  }

  @Test
  void valueFromCodeReturnsAfterAStartWithTheFile(@TempDir Path folder) {
    ApplicationContextRunner stored =
        member("shop", Shop.bean())
            .withPropertyValues("gossip.settings.file=" + folder.resolve("file"));
    stored.run(context -> settings(context).set("shop.limit", "8"));
    stored.run(context -> {
      assertThat(context.getBean(Shop.class).getLimit()).isEqualTo(8);
      settings(context).remove("shop.limit");
      assertThat(context.getBean(Shop.class).getLimit()).isEqualTo(7);
    });
  }

  @Test
  void changesAndDeletionsWorkAfterARefreshOfSpringCloud() {
    record Beans() {
      @Bean("io.gossip.spring.settings.Shop")
      @ConfigurationProperties("shop")
      Shop shop() {
        return new Shop();
      }
    }
    local(Beans.class)
        .run(context -> {
          Shop shop = context.getBean(Shop.class);
          settings(context).update(Map.of("shop.limit", "9", "shop.prices.tea", "2"));
          context.publishEvent(new EnvironmentChangeEvent(Set.of("other")));
          settings(context).values().keySet().forEach(settings(context)::remove);
          settings(context).set("shop.tags", "a");
          assertThat(shop.getLimit()).isZero();
          assertThat(shop.getPrices()).isEmpty();
          assertThat(shop.getTags()).containsExactly("a");
        });
  }

  @Test
  void proxiedBeanFollowsAfterItsTargetWasReplaced() {
    BeanPostProcessor proxies =
        new BeanPostProcessor() {
          @Override
          public Object postProcessAfterInitialization(Object bean, String name) {
            return name.equals("shop") ? new ProxyFactory(bean).getProxy() : bean;
          }
        };
    local(Shop.bean())
        .withBean(BeanPostProcessor.class, () -> proxies)
        .run(context -> {
          Shop shop = context.getBean(Shop.class);
          ((Advised) shop)
              .setTargetSource(new SingletonTargetSource(new Shop())); // as a refresh does
          settings(context).set("shop.limit", "9");
          assertThat(shop.getLimit()).isEqualTo(9);
        });
  }

  @Test
  void readerInTheMiddleOfAListOrMapSeesTheOldOneToItsEnd() {
    local(Shop.bean())
        .withInitializer(configured(Map.of("shop.tags", "a,b")))
        .run(context -> {
          Shop shop = context.getBean(Shop.class);
          Iterator<String> tags = shop.getTags().iterator();
          Iterator<String> goods = shop.getPrices().keySet().iterator();
          settings(context).update(Map.of("shop.tags", "c", "shop.prices[café]", "2"));
          assertThat(tags).toIterable().containsExactly("a", "b");
          assertThat(goods).toIterable().containsExactly("water");
          assertThat(shop.getTags()).containsExactly("c");
          assertThat(shop.getPrices()).containsOnlyKeys("water", "café");
        });
  }

  @Test
  void partOfAStructureLeavesTheRest() {
    local(Shop.bean())
        .withInitializer(
            configured(
                Map.of("shop.regions.eu.host", "a", "shop.hours.to", "18", "shop.extras.a.b", "1")))
        .run(context -> {
          Shop shop = context.getBean(Shop.class);
          settings(context)
              .update(
                  Map.of(
                      "shop.regions.eu.port",
                      "1",
                      "shop.regions.us.port",
                      "2",
                      "shop.hours.from",
                      "9",
                      "shop.extras.a.c",
                      "1.10",
                      "shop.extras.d.e",
                      "x"));
          assertThat(shop.getRegions().values())
              .map(each -> each.getHost() + each.getPort())
              .containsExactly("a1", "2");
          assertThat(shop.getHours()).isEqualTo(new Shop.Hours(9, 18));
          assertThat(shop.getExtras())
              .isEqualTo(Map.of("a", Map.of("b", "1", "c", "1.10"), "d", Map.of("e", "x")));
          settings(context).remove("shop.regions.us.port");
          assertThat(shop.getRegions()).containsOnlyKeys("eu");
        });
  }

  @Test
  void partOfAConfiguredListIsRefusedAndAWholeOneIsTaken() {
    local(Shop.bean())
        .withInitializer(
            configured(
                Map.of(
                    "shop.servers[0].host",
                    "a",
                    "shop.servers[0].port",
                    "1",
                    "shop.servers[1].host",
                    "b")))
        .run(context -> {
          assertThatThrownBy(() -> settings(context).set("shop.servers[0].port", "2"))
              .hasMessageContaining("would hide the rest");
          settings(context)
              .update(Map.of("shop.servers[0].host", "c", "shop.servers[0].port", "2"));
          assertThat(context.getBean(Shop.class).getServers())
              .map(Shop.Server::getHost)
              .containsExactly("c");
        });
  }

  @Test
  void keysThatSpringBootWouldConfuseAreRefused() {
    local(Shop.bean())
        .withInitializer(configured(Map.of("shop.prices.a-1-11", "1")))
        .run(context -> {
          settings(context).set("shop.prices.sku-12-3", "2");
          for (String key :
              List.of("shop.prices.sku-1-23", "shop.prices.sku-123", "shop.prices.a-11-1")) {
            assertThatThrownBy(() -> settings(context).set(key, "3"))
                .hasMessageContaining("brackets");
          }
          settings(context).update(Map.of("shop.prices[b-1-23]", "4", "shop.prices[b-12-3]", "5"));
          assertThat(context.getBean(Shop.class).getPrices())
              .containsAllEntriesOf(Map.of("sku-12-3", 2, "b-1-23", 4, "b-12-3", 5));
        });
  }

  @Test
  void stateIsDerivedAgainUnlessTheBeanHoldsResources() {
    record Beans() {
      @Bean
      @ConfigurationProperties("shop")
      Codes codes() {
        return new Codes();
      }

      @Bean
      @ConfigurationProperties("pool")
      OpenCodes open() {
        return new OpenCodes();
      }
    }
    local(Beans.class)
        .run(context -> {
          Codes codes = context.getBean("codes", Codes.class);
          settings(context).set("shop.text", "b c");
          assertThat(codes.parsed).containsExactly("b", "c");
          assertThat(set(context, "shop.text", "!").refused()).isNotEmpty();
          assertThat(codes.parsed).containsExactly("b", "c");
          assertThat(codes.getText()).isEqualTo("b c");
          assertThat(codes.getUrl()).isEqualTo("http://x/api");
          assertThat(set(context, "pool.text", "b").needRestart().get("local"))
              .contains("init method", "gossip.settings.file");
          assertThat(context.getBean(OpenCodes.class).isClosed).isFalse();
        });
  }

  @Test
  void valueThatAnInitMethodRefusesTakesNoOtherWithItAndFailsNoStart(@TempDir Path folder) {
    record Beans() {
      @Bean
      @ConfigurationProperties("shop")
      Codes codes() {
        return new Codes();
      }
    }
    ApplicationContextRunner stored =
        member("shop", Beans.class)
            .withPropertyValues("gossip.settings.file=" + folder.resolve("file"));
    stored.run(context -> {
      settings(context).update(Map.of("shop.text", "!", "shop.url", "a"));
      assertThat(settings(context).values()).isEqualTo(Map.of("shop.url", "a"));
      settings(context).set("shop.url", "b");
      assertThat(context.getBean(Codes.class).getUrl()).isEqualTo("b/api");
      await()
          .atMost(Cluster.PATIENCE)
          .until(() -> Files.readString(folder.resolve("file")).contains("last-good.shop.text"));
    });
    stored.run(
        context -> assertThat(settings(context).values()).isEqualTo(Map.of("shop.url", "b")));
  }

  @Test
  void trialDoesNotChangeAStaticField() {
    record Beans() {
      @Bean
      @ConfigurationProperties("shop")
      Constants constants() {
        return new Constants();
      }
    }
    local(Beans.class)
        .run(context -> {
          assertThatThrownBy(() -> settings(context).set("shop.most", "many"))
              .hasMessageContaining("type int");
          settings(context).set("shop.most", "20");
          assertThat(Constants.most).isEqualTo(20);
          settings(context).remove("shop.most");
          assertThat(Constants.most).isEqualTo(10);
        });
  }

  @Test
  void aFlagLeavesALogLevelThatAnOperatorHasSet() {
    local()
        .withInitializer(configured(Map.of("logging.level.shop.Till", "warn")))
        .run(context -> {
          LoggingSystem.get(getClass().getClassLoader()).setLogLevel("shop.Till", LogLevel.TRACE);
          settings(context).set("feature.banner", "on");
          assertThat(LoggerFactory.getLogger("shop.Till").isTraceEnabled()).isTrue();
          context.publishEvent(new EnvironmentChangeEvent(Set.of("logging.level.shop.Till")));
          assertThat(LoggerFactory.getLogger("shop.Till").isInfoEnabled()).isFalse();
        });
  }

  public static class Database {
    private String url = "first";
    private @Nullable String readUrl;
    private long timeout = 60_000;

    public void setUrl(String url) {
      this.url = url;
    }

    public String getReadUrl() {
      return readUrl == null ? url : readUrl;
    }

    public void setReadUrl(String readUrl) {
      this.readUrl = readUrl.strip();
    }

    public long getTimeout() {
      return timeout;
    }

    public void setTimeout(long seconds) {
      timeout = seconds * 1000;
    }
  }

  @Test
  void deletionUndoesASettingAlthoughGetterOrSetterComputeTheValue() {
    record Beans() {
      @Bean
      @ConfigurationProperties("shop")
      Database database() {
        return new Database();
      }
    }
    local(Beans.class)
        .run(context -> {
          settings(context).update(Map.of("shop.read-url", "replica", "shop.timeout", "5"));
          settings(context).values().keySet().forEach(settings(context)::remove);
          settings(context).set("shop.url", "second");

          assertThat(context.getBean(Database.class))
              .returns("second", Database::getReadUrl)
              .returns(60_000L, Database::getTimeout);
        });
  }
}
