package io.gossip.spring.properties;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.GossipNode;
import io.gossip.spring.autoconfigure.GossipAutoConfiguration;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.support.PropertySourcesPlaceholderConfigurer;
import org.springframework.core.env.MapPropertySource;

class MissingPlaceholdersTest {

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class))
          .withPropertyValues(
              "gossip.bind.host=127.0.0.1", "gossip.bind.port=0", "gossip.shutdown.drain-delay=0s");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "gossip.instance.zone",
        "gossip.cluster-name",
        "gossip.node-id",
        "gossip.instance.metadata.team",
        "gossip.settings.keys[0]",
        "gossip.eureka.password"
      })
  void placeholderWithoutAValueFailsTheStartAndShowsNoOtherText(String property) {
    runner
        .withPropertyValues(property + "=secret-${NO_SUCH_VARIABLE}")
        .run(context ->
            assertThat(context)
                .getFailure()
                .rootCause()
                .isInstanceOf(InvalidGossipPropertyException.class)
                .hasMessageContainingAll(property, "${NO_SUCH_VARIABLE}")
                .hasMessageNotContaining("secret"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "gossip.instance.zone=${NO_SUCH_VARIABLE:north}",
        "gossip.instance.metadata.template=\\${NO_SUCH_VARIABLE}",
        "gossip.of-the-application=${NO_SUCH_VARIABLE}",
        "shop.zone=${NO_SUCH_VARIABLE}"
      })
  void defaultsEscapesAndPropertiesOfTheApplicationPass(String setting) {
    runner.withPropertyValues(setting).run(context -> assertThat(context).hasNotFailed());
  }

  @Test
  void valueThatAnotherSourceReplacesDoesNotCount() {
    Map<String, Object> file =
        Map.of("gossip.instance.zone", "${NO_SUCH_ZONE}", "gossip.seeds[0]", "${NO_SUCH_SEED}");
    runner
        .withPropertyValues("gossip.instance.zone=north", "gossip.seeds=")
        .withInitializer(context ->
            context
                .getEnvironment()
                .getPropertySources()
                .addLast(new MapPropertySource("file", file)))
        .run(context -> assertThat(context).hasNotFailed());
  }

  @Test
  void valueOfTheApplicationsOwnConfigurerCounts() {
    Properties own = new Properties();
    own.put("OWN_ZONE", "north");
    var configurer = new PropertySourcesPlaceholderConfigurer();
    configurer.setProperties(own);
    runner
        .withBean(PropertySourcesPlaceholderConfigurer.class, () -> configurer)
        .withPropertyValues("gossip.instance.zone=${OWN_ZONE}")
        .run(context ->
            assertThat(context.getBean(GossipNode.class).members().self().zone())
                .isEqualTo("north"));
  }
}
