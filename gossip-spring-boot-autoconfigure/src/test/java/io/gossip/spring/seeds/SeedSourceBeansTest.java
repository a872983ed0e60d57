package io.gossip.spring.seeds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.gossip.seed.SeedSource;
import io.gossip.spring.Cluster;
import io.gossip.spring.GossipConnectionDetails;
import io.gossip.spring.autoconfigure.GossipAutoConfiguration;
import io.gossip.spring.autoconfigure.GossipSeedRegistryAutoConfiguration;
import io.gossip.spring.autoconfigure.GossipSeedTableAutoConfiguration;
import io.gossip.spring.service.GossipServices;
import io.gossip.swim.SwimReport.Phase;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.client.RestClient;

@ExtendWith(OutputCaptureExtension.class)
class SeedSourceBeansTest {

  private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  GossipAutoConfiguration.class,
                  GossipSeedTableAutoConfiguration.class,
                  GossipSeedRegistryAutoConfiguration.class))
          .withPropertyValues(
              "gossip.security.insecure=true",
              "gossip.bind.host=127.0.0.1",
              "gossip.bind.port=0",
              "gossip.shutdown.drain-delay=0s");
  private final ApplicationContextRunner withTable =
      runner.withPropertyValues("gossip.seed-table.enabled=true");

  @ParameterizedTest
  @ValueSource(strings = {"gossip.seeds.shop=7946", "gossip.seeds[0].shop=7946"})
  void seedsThatAreAMapFailTheStart(String property) {
    runner
        .withPropertyValues(property)
        .run(context -> assertThat(context).getFailure().hasStackTraceContaining("gossip.seeds"));
  }

  @Test
  void firstMemberStartsDespiteFailFastAndOneWithOnlyAUrlFindsIt() {
    JdbcDataSource database = new JdbcDataSource();
    database.setURL(url);
    ApplicationContextRunner strict =
        withTable.withPropertyValues(
            "gossip.join.fail-fast=true", "gossip.join.startup-timeout=30s");
    strict
        .withBean(DataSource.class, () -> database)
        .run(first ->
            strict
                .withPropertyValues("gossip.seed-table.url=" + url)
                .run(second -> assertThat(Cluster.node(second).members().members()).hasSize(2)));
  }

  @Test
  void firstMemberPassesFailFastAfterALookUpThatCameBeforeTheTable(CapturedOutput output) {
    withTable
        .withPropertyValues("gossip.join.fail-fast=true", "gossip.seed-table.url=" + url)
        .withBean(EarlyLookUp.class)
        .run(context -> assertThat(context).hasNotFailed());

    assertThat(output)
        .contains("A missing table is created later in this start", "grant SELECT")
        .doesNotContain("Create the table with");
  }

  static class EarlyLookUp {
    EarlyLookUp(GossipServices services) {
      assertThat(services.instances("pricing")).isEmpty();
    }
  }

  @Test
  void memberThatFindsNobodyInARegistryDoesNotTakeItsListForComplete() {
    try (Cluster cluster = new Cluster()) {
      ConfigurableApplicationContext alone =
          cluster.web(
              EmptyRegistry.class,
              "edge",
              "gossip.seed-registry.enabled=true",
              "gossip.security.insecure=true",
              "management.endpoints.web.exposure.include=gossiptargets");
      await().atMost(Cluster.PATIENCE).until(() -> Cluster.node(alone).phase() == Phase.ALONE);
      assertThatThrownBy(() ->
              RestClient.builder()
                  .requestFactory(new SimpleClientHttpRequestFactory())
                  .build()
                  .get()
                  .uri(Cluster.management(alone, "/actuator/gossiptargets"))
                  .retrieve()
                  .toBodilessEntity())
          .hasMessageContainingAll("503", "has not joined");
    }
  }

  /** Eureka's client answers like this while its server is down. */
  static class EmptyRegistry implements DiscoveryClient {
    @Override
    public String description() {
      return "a registry that is down";
    }

    @Override
    public List<ServiceInstance> getInstances(String service) {
      return List.of();
    }

    @Override
    public List<String> getServices() {
      return List.of();
    }
  }

  @Test
  void tableLiesInTheSchemaOfTheApplicationsPoolWhichItDoesNotUse() {
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl(url + ";INIT=CREATE SCHEMA IF NOT EXISTS SHOP");
    pool.setUsername("shop");
    pool.setPassword("for-this-test");
    pool.setSchema("SHOP");
    withTable
        .withBean(DataSource.class, () -> pool)
        .run(context -> {
          await()
              .atMost(Cluster.PATIENCE)
              .until(() -> Cluster.node(context).phase() == Phase.ALONE);
          assertThat(pool.isRunning()).isFalse();
          assertThat(new SeedTable(pool::getConnection, "shop.gossip_seeds", "default").list())
              .hasSize(1);
        });
  }

  @Test
  void beanForTheTableMustNotTakeThePlaceOfTheApplicationsDatabase() {
    JdbcDataSource seeds = new JdbcDataSource();
    seeds.setURL(url);
    ApplicationContextRunner shop =
        withTable.withPropertyValues("spring.datasource.url=jdbc:h2:mem:shop");

    shop.withBean("gossipDataSource", DataSource.class, () -> seeds)
        .run(context ->
            assertThat(context)
                .getFailure()
                .hasMessageContaining("@Bean(defaultCandidate = false)"));
    shop.withBean(
            "gossipDataSource",
            DataSource.class,
            () -> seeds,
            bean -> ((AbstractBeanDefinition) bean).setDefaultCandidate(false))
        .run(context -> assertThat(context).hasNotFailed());
  }

  @Test
  void tableThatMustNotBeCreatedIsReportedWithItsScript(CapturedOutput output) {
    withTable
        .withPropertyValues("gossip.seed-table.url=" + url, "gossip.seed-table.create=false")
        .run(context ->
            await()
                .untilAsserted(() ->
                    assertThat(output)
                        .contains("Create the table with classpath:" + SeedTable.SCRIPT)));
  }

  @Test
  void urlWithoutADriverIsReportedWithoutItsPassword(CapturedOutput output) {
    withTable
        .withPropertyValues("gossip.seed-table.url=jdbc:none:x?password=hidden")
        .run(context ->
            await()
                .untilAsserted(
                    () -> assertThat(output).contains("No JDBC driver").doesNotContain("hidden")));
  }

  @Test
  void tableWithoutADatabaseFailsTheStart() {
    withTable.run(context ->
        assertThat(context).getFailure().hasMessageContaining("set gossip.seed-table.url"));
  }

  @Test
  void registryThatIsSwitchedOffFailsTheStartUnlessThereAreOtherSeeds() {
    ApplicationContextRunner off = runner.withPropertyValues("gossip.seed-registry.enabled=true");
    off.run(context ->
        assertThat(context)
            .getFailure()
            .hasMessageContaining("set gossip.seeds or gossip.seed-table.enabled"));
    off.withPropertyValues("gossip.seeds=127.0.0.1:1")
        .run(context -> assertThat(context).hasNotFailed());
    off.withBean(SeedSource.class, () -> List::of)
        .run(context -> assertThat(context).hasNotFailed());
  }

  @Test
  void connectionDetailsAreAskedAgain() {
    List<String> seeds = new CopyOnWriteArrayList<>();
    runner
        .withBean(GossipConnectionDetails.class, () -> () -> seeds)
        .run(early ->
            runner.run(late -> {
              seeds.add("127.0.0.1:" + Cluster.port(late));
              Cluster.awaitMembers(early, 2);
            }));
  }
}
