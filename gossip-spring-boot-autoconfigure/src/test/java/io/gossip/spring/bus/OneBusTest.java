package io.gossip.spring.bus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.membership.NodeId;
import io.gossip.message.ReceivedMessage;
import io.gossip.spring.autoconfigure.GossipAutoConfiguration;
import io.gossip.spring.autoconfigure.GossipBusAutoConfiguration;
import io.gossip.spring.autoconfigure.GossipBusWithoutNodeAutoConfiguration;
import io.gossip.spring.bus.BusCounts.Outcome;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.bus.BusAutoConfiguration;
import org.springframework.cloud.bus.BusBridge;
import org.springframework.cloud.bus.PathServiceMatcherAutoConfiguration;
import org.springframework.cloud.bus.event.EnvironmentChangeRemoteApplicationEvent;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;
import org.springframework.cloud.bus.jackson.SubtypeModule;
import org.springframework.context.ApplicationContext;
import tools.jackson.databind.json.JsonMapper;

/** The bus of one application, with messages that the test hands to it. */
class OneBusTest {

  private static final String PRICE =
      "{'type':'PriceEvent','originService':'shop','destinationService':'**','item':'apple','addedLater':1}";

  private final List<String> items = new CopyOnWriteArrayList<>();
  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  GossipAutoConfiguration.class,
                  GossipBusAutoConfiguration.class,
                  GossipBusWithoutNodeAutoConfiguration.class,
                  BusAutoConfiguration.class,
                  PathServiceMatcherAutoConfiguration.class))
          .withBean(SubtypeModule.class, () -> new SubtypeModule(PriceEvent.class))
          .withInitializer(context ->
              context.addApplicationListener(event -> {
                if (event instanceof PriceEvent price) {
                  items.add(price.getItem());
                }
              }))
          .withPropertyValues(
              "spring.cloud.bus.id=shop",
              "gossip.bind.host=127.0.0.1",
              "gossip.advertise.host=127.0.0.1",
              "gossip.bind.port=0",
              "gossip.shutdown.drain-delay=0s");

  @Test
  void eventOfAnInstanceWithTheSameBusIdArrivesAndIsNotSentOn() {
    runner.run(context -> {
      receive(context, PRICE);
      assertThat(items).containsExactly("apple");
      assertThat(count(context, Outcome.SENT)).isZero();
    });
  }

  @Test
  void unreadableAndUnknownEventsAreCounted() {
    runner.run(context -> {
      receive(context, "noise", "null", "{'type':'PriceEvent'}");
      receive(context, "{'type':'java.io.File'}", "{'type':'AckRemoteApplicationEvent'}", PRICE);
      assertThat(count(context, Outcome.FAILED)).isEqualTo(3);
      assertThat(count(context, Outcome.UNKNOWN)).isEqualTo(2);
      assertThat(items).containsExactly("apple");
    });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void nodeOnTheNetworkHasABusOnlyIfItRefusesPlainPackets(boolean refuses) {
    runner
        .withPropertyValues(
            "gossip.bind.host=0.0.0.0",
            "gossip.encryption.keys="
                + Base64.getEncoder()
                    .encodeToString(
                        UUID.randomUUID().toString().substring(4).getBytes(StandardCharsets.UTF_8)),
            "gossip.encryption.verify-incoming=" + refuses)
        .run(context -> {
          receive(context, PRICE);
          PriceEvent own = new PriceEvent(this, "shop", "**", "pear");
          if (refuses) {
            context.publishEvent(own);
            assertThat(items).containsExactly("apple", "pear");
          } else {
            assertThatThrownBy(() -> context.publishEvent(own))
                .isInstanceOf(BusEventRefusedException.class)
                .hasMessageContaining("gossip.encryption.keys");
            assertThat(items).isEmpty();
            assertThat(count(context, Outcome.REFUSED)).isOne();
          }
        });
  }

  @Test
  void busWithAnotherDestinationGetsNothing() {
    runner
        .withPropertyValues("spring.cloud.bus.destination=other")
        .run(context -> receive(context, PRICE));
    assertThat(items).isEmpty();
  }

  @Test
  void busSetsAtMostAThousandProperties() {
    runner
        .withPropertyValues("gossip.settings.keys=a.*")
        .run(context -> {
          BusRules rules = context.getBean(BusRules.class);
          IntStream.range(0, 1_000).forEach(i -> rules.recordSet(Set.of("a." + i)));
          assertThat(rules.whyRefused(change("a.7"))).isNull();
          assertThat(rules.whyRefused(change("a.new"))).contains("at most 1000");
        });
  }

  @Test
  void applicationWithAnotherBridgeKeepsItsBus() {
    runner
        .withBean(BusBridge.class, () -> event -> {})
        .run(context ->
            assertThat(context)
                .hasSingleBean(BusBridge.class)
                .doesNotHaveBean(BusSender.class)
                .doesNotHaveBean(BusId.class)
                .doesNotHaveBean(EnvironmentGuard.class));
  }

  @Test
  void withoutANodeEventsStayInTheApplicationAndKeepTheirRules() {
    runner
        .withPropertyValues("gossip.enabled=false")
        .run(context -> {
          context.publishEvent(new PriceEvent(this, "shop", "**", "pear"));

          assertThat(items).containsExactly("pear");
          assertThatThrownBy(() -> context.publishEvent(change("a.b")))
              .isInstanceOf(BusEventRefusedException.class);
        });
  }

  @Test
  void startWithoutJacksonSaysWhatToAdd() {
    runner
        .withClassLoader(new FilteredClassLoader(JsonMapper.class))
        .run(context ->
            assertThat(context).getFailure().hasMessageContaining("spring-boot-starter-jackson"));
  }

  private RemoteApplicationEvent change(String key) {
    return new EnvironmentChangeRemoteApplicationEvent(this, "shop", () -> "**", Map.of(key, "1"));
  }

  private static void receive(ApplicationContext context, String... events) {
    for (String json : events) {
      byte[] payload = json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
      context
          .getBean(BusReceiver.class)
          .onMessage(
              new ReceivedMessage(
                  new NodeId("other"), false, "gossip.bus", payload, Duration.ZERO));
    }
  }

  private static long count(ApplicationContext context, Outcome outcome) {
    return context.getBean(BusCounts.class).of(outcome);
  }
}
