package io.gossip.spring.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossip.Settings;
import io.gossip.setting.Setting;
import io.gossip.setting.SettingRefusedException;
import io.gossip.spring.Cluster;
import io.gossip.spring.autoconfigure.GossipAutoConfiguration;
import io.gossip.spring.autoconfigure.GossipSettingsAutoConfiguration;
import io.gossip.wire.TableEntry;
import io.gossip.wire.TableName;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.autoconfigure.ConfigurationPropertiesRebinderAutoConfiguration;
import org.springframework.cloud.autoconfigure.RefreshAutoConfiguration;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.Assert;

class ClusterSettingsTest {

  public static class Shop {
    private volatile int maxItems = 3;

    public int getMaxItems() {
      return maxItems;
    }

    public void setMaxItems(int maxItems) {
      Assert.isTrue(maxItems >= 0, "negative");
      this.maxItems = maxItems;
    }
  }

  static class Banner {
    final int width;

    Banner(@Value("${banner.width:1}") int width) {
      this.width = width;
    }
  }

  private final List<Object> events = new CopyOnWriteArrayList<>();

  private ApplicationContextRunner local() {
    // Local types get no metadata file, which would hide that of the module.
    @ConfigurationProperties("range")
    record Range(int from, int to) {
      @SuppressWarnings("UnusedMethod") // Spring calls it
      Range {
        Assert.isTrue(from <= to, "order");
      }
    }
    @EnableConfigurationProperties(Range.class)
    record Application() {
      @Bean
      @ConfigurationProperties("shop")
      Shop shop() {
        return new Shop();
      }

      @Bean
      @ConfigurationProperties("outlet")
      Shop outlet() {
        return new Shop();
      }
    }
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                GossipSettingsAutoConfiguration.class,
                RefreshAutoConfiguration.class,
                ConfigurationPropertiesRebinderAutoConfiguration.class))
        .withUserConfiguration(Application.class)
        .withInitializer(context -> {
          ((GenericApplicationContext) context)
              .registerBean(Banner.class, bean -> bean.setScope("refresh"));
          context.addApplicationListener(ApplicationListener.forPayload(events::add));
        })
        .withPropertyValues(
            "gossip.settings.keys=shop.*,range.*,banner.*",
            "gossip.settings.refresh-keys=${gossip.settings.keys}");
  }

  private ApplicationContextRunner member() {
    return local()
        .withConfiguration(
            AutoConfigurations.of(GossipAutoConfiguration.class, SslAutoConfiguration.class))
        .withPropertyValues(
            "spring.application.name=shop",
            "spring.cloud.refresh.on-restart.enabled=false", // needs a SpringApplication
            "gossip.bind.host=127.0.0.1",
            "gossip.bind.port=0",
            "gossip.settings.file=none",
            "gossip.shutdown.drain-delay=0s");
  }

  @Test
  void withoutANodeAChangeIsBoundInAnySpellingAndADeletionBringsBackTheDefault() {
    local()
        .withPropertyValues("outlet.max-items=1")
        .run(context -> {
          ClusterSettings settings = settings(context);
          assertThat(settings.set("shop.max-items", "7"))
              .isCompletedWithValue(new ClusterSettings.Receipt(false, false));
          settings.set("shop.maxItems", "8");
          assertThat(settings.values()).isEqualTo(Map.of("shop.max-items", "8"));
          assertThat(maxItems(context)).isEqualTo(8);
          assertThat(context.getEnvironment().getProperty("shop.maxItems")).isEqualTo("8");
          settings.remove("shop.max_items");
          assertThat(maxItems(context)).isEqualTo(3);
          assertThat(events)
              .hasSize(3)
              .containsOnly(new SettingsChangedEvent(Set.of("shop.max-items")));
          settings.set("banner.width", "2");
          eventually(() -> context.getBean(Banner.class).width == 2);
        });
  }

  @Test
  void whatTheBeansWouldNotTakeIsRefused() {
    local()
        .withPropertyValues("outlet.max-items=${banner.items:1}")
        .run(context -> {
          ClusterSettings settings = settings(context);
          Map.of(
                  "shop.max-items=many",
                  "type int",
                  "shop.max-items=-1",
                  "refused by Shop",
                  "banner.items=many",
                  "type int",
                  "range.from=5",
                  "refused by Range",
                  "shop.a=${b}",
                  "evaluate",
                  "spring.a=1",
                  "cannot be set",
                  "other=1",
                  "not in gossip.settings.keys")
              .forEach((change, reason) -> {
                String[] parts = change.split("=", -1);
                assertThatThrownBy(() -> settings.set(parts[0], parts[1]))
                    .isInstanceOf(SettingRefusedException.class)
                    .hasMessageContaining(reason);
              });
          assertThatThrownBy(() -> settings.update(Map.of("shop.a-b", "1", "shop.aB", "2")))
              .hasMessageContaining("two spellings");
          assertThat(events).isEmpty();
          settings.update(Map.of("range.from", "5", "range.to", "9", "banner.items", "4"));
          context.getBean(SettingsService.class).refreshNow();
          assertThat(context.getBean("outlet", Shop.class).getMaxItems()).isEqualTo(4);
          assertThatThrownBy(() -> settings.remove("range.to"))
              .hasMessageContaining("range.to cannot be deleted");
        });
  }

  @Test
  void settingsStayBelowSystemPropertiesAndAboveWhatARefreshAdds() {
    local()
        .withSystemProperties("shop.name=fixed")
        .run(context -> {
          settings(context).update(Map.of("shop.name", "free", "shop.max-items", "7"));
          assertThat(maxItems(context)).isEqualTo(7);
          assertThat(context.getEnvironment().getProperty("shop.name")).isEqualTo("fixed");
          assertThat(whyNot(context, "shop.name")).contains("systemProperties overrides");
          context
              .getEnvironment()
              .getPropertySources()
              .addAfter(
                  "systemEnvironment",
                  new MapPropertySource("server", Map.of("shop.max-items", "5")));
          context.publishEvent(new EnvironmentChangeEvent(Set.of("shop.max-items")));
          assertThat(maxItems(context)).isEqualTo(7);
          settings(context).remove("shop.max-items");
          assertThat(maxItems(context)).isEqualTo(5);
        });
  }

  @Test
  void childContextFollowsEvenIfAListenerOfTheParentFails() {
    local()
        .run(parent -> {
          Applications.set(parent, "shop.max-items", "7");
          parent.addApplicationListener(
              ApplicationListener.forPayload(event -> {
                throw new IllegalStateException("a listener's bug");
              }));
          local()
              .withParent(parent)
              .run(child -> {
                assertThat(maxItems(child)).isEqualTo(7);
                settings(child).set("shop.max-items", "8");
                assertThat(maxItems(child)).isEqualTo(maxItems(parent)).isEqualTo(8);
                assertThat(events).hasSize(3);
                assertThat(parent.getBean(SettingsMeters.class))
                    .satisfies(meters -> {
                      SimpleMeterRegistry registry = new SimpleMeterRegistry();
                      meters.bindTo(registry);
                      assertThat(registry.get("gossip.settings.failures").functionCounter().count())
                          .isOne();
                    });
              });
        });
  }

  @Test
  void fileIsReadBeforeBeansAreBoundAndAWrongValueOfAnotherServiceDoesNotFailTheStart(
      @TempDir Path folder) {
    Path file = folder.resolve("settings.json");
    ApplicationContextRunner stored = member().withPropertyValues("gossip.settings.file=" + file);
    stored.run(context -> {
      assertThat(settings(context).set("range.to", "9"))
          .succeedsWithin(Cluster.PATIENCE)
          .isEqualTo(new ClusterSettings.Receipt(false, true));
      context.stop();
      assertThatThrownBy(() -> settings(context).set("range.to", "1"))
          .isInstanceOf(SettingRefusedException.class);
      context.start();
      Cluster.node(context)
          .settings()
          .update(Map.of("shop.max-items", "many", "outlet.max-items", "1"));
      context.stop();
      Files.writeString(
          file,
          Files.readString(file)
              .replace("\"range.to\": \"9\"", "\"range.to\": \"far\", \"shop.name\": 2"));
    });
    stored.run(context -> {
      assertThat(settings(context).values()).isEqualTo(Map.of("range.to", "9", "shop.name", "2"));
      assertThat(whyNot(context, "range.to")).isNull();
      assertThat(whyNot(context, "shop.max-items")).contains("type int");
      assertThat(whyNot(context, "outlet.max-items")).contains("not in gossip.settings.keys");
      assertThat(String.valueOf(describe(context).file()))
          .contains("the edit is refused: range.to needs a value of type int");
    });
  }

  @Test
  void initialValuesOfAFileAreCheckedLikeWrites(@TempDir Path folder) throws Exception {
    Path file = folder.resolve("settings.json");
    Files.writeString(
        file,
        "{'version':1,'settings':{'shop.name':'a','shop.max-items':'many','spring.a':1}}"
            .replace('\'', '"'));
    member()
        .withPropertyValues("gossip.settings.file=" + file)
        .run(context ->
            assertThat(Cluster.node(context).settings().entries())
                .allMatch(Settings::isFill)
                .extracting("key")
                .containsExactly("shop.name"));
  }

  @Test
  void loserOfAConflictIsToldAndOfTwoSpellingsTheNewerCounts() {
    member()
        .withInitializer(context ->
            context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
        .run(context -> {
          Settings table = Cluster.node(context).settings();
          settings(context).set("shop.max-items", "7");
          Setting own = table.entries().get(0);
          Setting newer = remote("shop.max-items", "8", own.stamp() + 1);
          table.restore(List.of(newer));
          eventually(() -> events.contains(new SettingLostEvent(own, newer)));
          assertThat(maxItems(context)).isEqualTo(8);
          assertThat(describe(context).conflicts())
              .singleElement()
              .matches(SettingsDescriptor.Conflict::own);
          table.restore(List.of(remote("shop.maxItems", "9", own.stamp() + 2)));
          eventually(() -> maxItems(context) == 9);
          settings(context).set("shop.maxItems", "10");
          assertThat(table.values()).isEqualTo(Map.of("shop.max-items", "10"));
        });
  }

  @Test
  void onlyTheHolderOfTheAuthoritysKeyWritesAndANewcomerStartsWithItsWrites(@TempDir Path folder)
      throws Exception {
    X509Bundle key =
        new CertificateBuilder()
            .subject("CN=settings")
            .algorithm(CertificateBuilder.Algorithm.ed25519)
            .setIsCertificateAuthority(true)
            .buildSelfSigned();
    Path certificate = Files.writeString(folder.resolve("crt"), key.getCertificatePEM());
    Path secret = Files.writeString(folder.resolve("key"), key.getPrivateKeyPEM());
    String bundle = "spring.ssl.bundle.pem.boss.";
    ApplicationContextRunner signed =
        member()
            .withPropertyValues(
                "gossip.settings.authority=boss",
                "gossip.settings.startup-timeout=30s",
                bundle + "truststore.certificate=" + certificate.toUri());
    signed
        .withPropertyValues(
            bundle + "keystore.certificate=" + certificate.toUri(),
            bundle + "keystore.private-key=" + secret.toUri())
        .run(holder -> {
          settings(holder).update(Map.of("shop.max-items", "7", "banner.width", "2"));
          signed
              .withPropertyValues("gossip.seeds=127.0.0.1:" + Cluster.port(holder))
              .run(reader -> {
                assertThat(maxItems(reader)).isEqualTo(7);
                assertThat(reader.getBean(Banner.class).width).isEqualTo(2);
                assertThatThrownBy(() -> settings(reader).set("shop.a", "1"))
                    .hasMessage(describe(reader).whyReadOnly());
                Cluster.awaitMembers(holder, 2);
                assertThat(settings(holder).remove("shop.max-items"))
                    .succeedsWithin(Cluster.PATIENCE)
                    .isEqualTo(new ClusterSettings.Receipt(true, false));
                eventually(() -> maxItems(reader) == 3);
              });
        });
  }

  @Test
  void setUpsThatCannotWorkFailTheStart(@TempDir Path folder) {
    member()
        .withPropertyValues("gossip.settings.keys=", "gossip.settings.authority=none")
        .run(context ->
            assertThat(context)
                .getFailure()
                .hasStackTraceContaining("gossip.settings.authority must be one of"));
    member()
        .withPropertyValues(
            "gossip.identity.sign=true", "gossip.settings.file=" + folder.resolve("file"))
        .run(context ->
            assertThat(context)
                .getFailure()
                .hasStackTraceContaining("needs a member that holds settings"));
  }

  private static Setting remote(String key, String value, long stamp) {
    return Setting.of(
        new TableEntry(TableName.SETTINGS, key, value, stamp, "other", List.of(), null));
  }

  private static ClusterSettings settings(ApplicationContext context) {
    return context.getBean(ClusterSettings.class);
  }

  private static int maxItems(ApplicationContext context) {
    context.getBean(SettingsService.class).refreshNow();
    return context.getBean("shop", Shop.class).getMaxItems();
  }

  private static SettingsDescriptor describe(ApplicationContext context) {
    return Applications.endpoint(context).settings(SecurityContext.NONE);
  }

  private static @Nullable String whyNot(ApplicationContext context, String key) {
    return describe(context).settings().stream()
        .filter(entry -> entry.key().equals(key))
        .findFirst()
        .orElseThrow()
        .whyNot();
  }

  private static void eventually(Callable<Boolean> condition) {
    await().atMost(Cluster.PATIENCE).pollInterval(Duration.ofMillis(5)).until(condition);
  }
}
