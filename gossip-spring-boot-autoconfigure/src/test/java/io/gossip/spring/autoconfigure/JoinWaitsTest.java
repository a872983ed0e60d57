package io.gossip.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.GossipProperties;
import io.gossip.swim.SwimConfig;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.boot.web.server.servlet.context.ServletWebServerApplicationContext;

class JoinWaitsTest {

  @ParameterizedTest
  @CsvSource({
    "gossip.join.min-members=1, 0",
    "gossip.join.min-members=2, 10",
    "gossip.join.min-members=2 gossip.join.startup-timeout=0s, 0",
    "gossip.join.min-members=2 gossip.join.startup-timeout=30s, 30",
    "gossip.join.min-members=2 gossip.join.fail-fast=true, 5"
  })
  void webApplicationWaitsIfItAsksForOtherMembers(String properties, int seconds) {
    try (ServletWebServerApplicationContext context = new ServletWebServerApplicationContext()) {
      TestPropertyValues.of(properties.split(" ", -1)).applyTo(context);
      GossipProperties.Join join =
          Binder.get(context.getEnvironment())
              .bindOrCreate("gossip", GossipProperties.class)
              .join();

      assertThat(JoinWaits.of(join, SwimConfig.lan(), context).timeout()).hasSeconds(seconds);
    }
  }
}
