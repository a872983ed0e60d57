package io.gossip.spring.support.guest;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class GuestRulesTest {

  @ParameterizedTest
  @CsvSource({"other=1, true", "gossip.enabled=false, true", "gossip.guest.enabled=false, false"})
  void onlyTheirOwnSwitchTurnsTheRulesOff(String property, boolean applies) {
    String name = "controllerEndpointHandlerMapping";
    new ApplicationContextRunner()
        .withPropertyValues(property)
        .withInitializer(new GuestRules())
        .withBean(name, String.class, () -> "of Actuator")
        .run(context ->
            assertThat(context.getBeanFactory().getBeanDefinition(name).isFallback())
                .isEqualTo(applies));
  }
}
