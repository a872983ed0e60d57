package io.gossip.spring.number;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.autoconfigure.GossipAutoConfiguration;
import io.gossip.spring.autoconfigure.GossipLoadBalancerAutoConfiguration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class LoadNumberTest {

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void wrongNameStopsTheStartAndNotTheFirstCall(boolean isLazy) {
    new ApplicationContextRunner()
        .withInitializer(context -> {
          if (isLazy) {
            context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor());
          }
        })
        .withConfiguration(
            AutoConfigurations.of(
                GossipAutoConfiguration.class, GossipLoadBalancerAutoConfiguration.class))
        .withPropertyValues(
            "gossip.bind.host=127.0.0.1",
            "gossip.bind.port=0",
            "gossip.loadbalancer.load-number=my queue")
        .run(context ->
            assertThat(context)
                .getFailure()
                .rootCause()
                .hasMessageContainingAll("gossip.loadbalancer.load-number", "my queue", "must be"));
  }
}
