package io.gossip.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class LoadBalancerPropertiesTest {

  @ParameterizedTest
  @CsvSource({"feedback.phi-threshold, 0.5", "feedback.phi-threshold, NaN"})
  void aWrongValueStopsTheStartAndIsNamed(String name, String value) {
    new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                GossipAutoConfiguration.class, GossipLoadBalancerAutoConfiguration.class))
        .withPropertyValues(
            "gossip.bind.host=127.0.0.1",
            "gossip.bind.port=0",
            "gossip.loadbalancer." + name + "=" + value)
        .run(context ->
            assertThat(context)
                .getFailure()
                .rootCause()
                .hasMessageContainingAll("gossip.loadbalancer." + name, value, "must be"));
  }
}
