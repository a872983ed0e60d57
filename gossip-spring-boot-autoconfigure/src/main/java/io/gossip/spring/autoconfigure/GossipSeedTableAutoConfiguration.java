package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.seeds.ApplicationDatabase;
import io.gossip.spring.seeds.GossipSeedTableProperties;
import io.gossip.spring.seeds.SeedTable;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.core.env.Environment;

/** Seeds from a table, with {@code gossip.seed-table.enabled}. */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnBooleanProperty("gossip.seed-table.enabled")
@ConditionalOnBean(
    value = {GossipNode.class, GossipProperties.class},
    search = SearchStrategy.CURRENT)
@EnableConfigurationProperties(GossipSeedTableProperties.class)
@ImportRuntimeHints(GossipSeedTableAutoConfiguration.Hints.class)
public final class GossipSeedTableAutoConfiguration {

  @Bean
  static BeanFactoryPostProcessor gossipSeedDataSourceCheck(Environment environment) {
    return beans -> ApplicationDatabase.refuseDisplacedDataSource(beans, environment);
  }

  @Bean
  ApplicationDatabase gossipSeedDatabase(GossipSeedTableProperties table, BeanFactory beans) {
    return new ApplicationDatabase(table, beans);
  }

  @Bean
  SeedTable gossipSeedTable(
      ApplicationDatabase database, GossipSeedTableProperties table, GossipProperties properties) {
    return new SeedTable(database, table.name(), properties.clusterName());
  }

  static final class Hints implements RuntimeHintsRegistrar {
    @Override
    public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
      hints.resources().registerPattern(SeedTable.SCRIPT);
    }
  }
}
