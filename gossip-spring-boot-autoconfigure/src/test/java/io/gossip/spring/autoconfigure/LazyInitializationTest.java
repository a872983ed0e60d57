package io.gossip.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** With {@code spring.main.lazy-initialization}, what the start must do is still done then. */
class LazyInitializationTest {

  private final ApplicationContextRunner lazy =
      new ApplicationContextRunner()
          .withInitializer(context ->
              context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
          .withConfiguration(
              AutoConfigurations.of(
                  GossipAutoConfiguration.class, GossipLoadBalancerAutoConfiguration.class))
          .withPropertyValues("gossip.bind.host=127.0.0.1", "gossip.bind.port=0");

  @Test
  void checkpointsAreListenedForThoughNoBeanAsksForTheListener() {
    lazy.run(context ->
        assertThat(context.getBeanFactory().getSingletonNames())
            .contains("gossipCheckpointListener"));
  }

  @ParameterizedTest
  @CsvSource({"feedback.phi-threshold, 0.5"})
  void anInvalidValueStopsTheStartAndNotTheFirstCall(String name, String value) {
    lazy.withPropertyValues("gossip.loadbalancer." + name + "=" + value)
        .run(context ->
            assertThat(context).getFailure().hasStackTraceContaining("loadbalancer." + name));
  }
}
