package io.gossip.spring.otherregistry.config;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.mock.env.MockEnvironment;

/** Properties that arrive after the Config Server was found in the cluster dev. */
class SearchedClusterTest {

  @ParameterizedTest
  @CsvSource({"gossip.cluster-name, prod, dev", "gossip.seeds, prod.internal, dev.internal"})
  void aProfileThatNamesAnotherClusterStopsTheStart(String key, String value, String earlier) {
    assertThatThrownBy(() -> start("application-prod.yml", key, value))
        .hasMessageContainingAll(key, value, "was still " + earlier);
  }

  @ParameterizedTest
  @CsvSource({
    "application-prod.yml, 'dev.internal,more.internal'",
    "configserver:shop.yml, more.internal",
    "bootstrapProperties-shop.yml, more.internal"
  })
  void furtherSeedsAndThoseFromTheServerDoNot(String source, String seeds) {
    assertThatNoException().isThrownBy(() -> start(source, "gossip.seeds", seeds));
  }

  @Test
  void aProfileThatNamesTheTableOfAnotherDatabaseStopsTheStart() {
    MockEnvironment environment =
        new MockEnvironment()
            .withProperty("gossip.seed-table.enabled", "true")
            .withProperty("spring.datasource.url", "jdbc:h2:mem:dev;PASSWORD=hidden");
    GenericApplicationContext context = new GenericApplicationContext();
    context.setEnvironment(environment);
    SearchedCluster cluster = new SearchedCluster();
    cluster.found(Binder.get(environment));
    assertThatNoException().isThrownBy(() -> cluster.initialize(context));
    environment.setProperty("spring.datasource.url", "jdbc:h2:mem:prod;PASSWORD=hidden");
    assertThatThrownBy(() -> cluster.initialize(context))
        .hasMessageStartingWith("gossip.seed-table was still a different table")
        .hasMessageNotContaining("hidden");
  }

  private static void start(String source, String key, String value) {
    GenericApplicationContext context = new GenericApplicationContext();
    ConfigurableEnvironment environment = context.getEnvironment();
    Map<String, Object> main = Map.of("gossip.cluster-name", "dev", "gossip.seeds", "dev.internal");
    environment.getPropertySources().addLast(new MapPropertySource("main", main));
    ConfigurationPropertySources.attach(environment);
    SearchedCluster cluster = new SearchedCluster();
    cluster.found(Binder.get(environment));
    environment
        .getPropertySources()
        .addBefore("main", new MapPropertySource(source, Map.of(key, value)));
    cluster.initialize(context);
  }
}
