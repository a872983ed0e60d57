package io.gossip.spring.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.GossipProperties;
import io.gossip.spring.lifecycle.JoinWait;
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
      assertThat(waitOf(context).timeout()).hasSeconds(seconds);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "gossip.bind.port=7946, 500",
    "gossip.bind.port=0, 0",
    "gossip.join.startup-timeout=0s, 0"
  })
  void aNodeThatMayBeASeedGivesTheOthersTimeToFindIt(String property, int millis) {
    try (ServletWebServerApplicationContext context = new ServletWebServerApplicationContext()) {
      TestPropertyValues.of(property).applyTo(context);

      assertThat(waitOf(context).toBeFound()).hasMillis(millis);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "gossip.seeds=localhost, true",
    "gossip.seeds=127.0.0.1:7946, true",
    "gossip.seeds=, false",
    "gossip.seeds=localhost:unused, false",
    "gossip.seeds=localhost:9000, false",
    "gossip.seeds[0]=localhost gossip.seeds[1]=stock.test, false",
    "gossip.seeds=localhost gossip.bind.port=7946, false",
    "gossip.seeds=localhost gossip.bind.port-attempts=1, false"
  })
  void nodeAsksAllPortsIfItsOnlySeedIsThisMachineAndItSetsNoPort(String properties, boolean asks) {
    try (ServletWebServerApplicationContext context = new ServletWebServerApplicationContext()) {
      TestPropertyValues.of(properties.split(" ", -1)).applyTo(context);

      assertThat(waitOf(context).asksAllPorts()).isEqualTo(asks);
    }
  }

  private static JoinWait waitOf(ServletWebServerApplicationContext context) {
    GossipProperties properties =
        Binder.get(context.getEnvironment()).bindOrCreate("gossip", GossipProperties.class);
    return JoinWaits.of(properties, SwimConfig.lan(), context);
  }
}
