package io.gossip.spring.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.gossip.library.StockNews;
import io.gossip.librarytwins.Twins;
import io.gossip.spring.actuate.MessageCounts;
import io.gossip.spring.diagnostics.InvalidClusterMessageException;
import io.gossip.spring.message.Inbox.Price;
import io.gossip.spring.message.MessagesMissedEvent.Reason;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;

@ExtendWith(OutputCaptureExtension.class)
@SuppressWarnings({"UnusedMethod", "UnusedVariable"}) // Spring calls the listeners
class MessageDeliveryTest {

  private static final Price APPLE = new Price("apple", 1);

  private final LocalMessages messages = new LocalMessages();
  private final AnnotationConfigApplicationContext context =
      new AnnotationConfigApplicationContext();
  private final MessageDelivery delivery = new MessageDelivery(messages, context);
  private final Inbox inbox = new Inbox();

  sealed interface Door {}

  @ClusterMessage("opened")
  record Opened() implements Door {}

  @AfterEach
  void close() {
    context.close();
  }

  @Test
  void messagesDuringTheStartWaitAndArriveInOrder() {
    Object[] prices = IntStream.range(0, 50).mapToObj(i -> new Price("apple", i)).toArray();
    Arrays.stream(prices).forEach(delivery::publish);
    start(inbox);
    inbox.expect(prices);
  }

  @Test
  void throwingListenerKeepsNoMessageFromOthers(CapturedOutput output) {
    start(
        inbox,
        new Object() {
          @EventListener
          @Order(0)
          void on(Price price) {
            inbox.received.add("first");
            throw new AssertionError("broken");
          }
        });
    delivery.publish(APPLE);
    delivery.publish(APPLE);
    inbox.expect("first", APPLE, "first", APPLE);
    assertThat(counts().listenerFailed()).isEqualTo(2);
    assertThat(output).contains("A listener threw an exception on price from local");
  }

  @Test
  void unknownNamesAreCountedAndLoggedOnceAndThoseOfTheStarterAreNeither(CapturedOutput output) {
    var logger = (ch.qos.logback.classic.Logger) LoggerFactory.getLogger(DeliveryLog.class);
    logger.setLevel(ch.qos.logback.classic.Level.INFO);
    start(inbox);
    messages.publish("gossip.cache", "{}");
    messages.publish(Price.class.getName(), "{}");
    IntStream.range(0, 300).forEach(i -> messages.publish("name-" + i / 2, "{}"));
    delivery.publish(APPLE);
    inbox.expect(APPLE);
    logger.setLevel(null);
    assertThat(counts().unknown()).isEqualTo(301);
    assertThat(output)
        .containsOnlyOnce("Message name-0 from")
        .containsOnlyOnce("Further unknown names")
        .doesNotContain("name-100", "gossip.cache");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "null", "{", "[]", "{} {}", "{\"cents\":1.99}", "{\"cents\":\"a\\nline\"}"})
  void unreadableMessageCountsAsMissedAndTheNextArrives(String payload, CapturedOutput output) {
    start(inbox);
    messages.publish("price", payload);
    delivery.publish(APPLE);
    inbox.expect(Reason.UNREADABLE, APPLE);
    assertThat(counts().unreadable()).isOne();
    assertThat(output).contains("cannot be read").doesNotContain("\nline");
  }

  @Test
  void recordsMayGainAndLoseComponents() {
    start(inbox);
    messages.publish("price", "{\"item\":\"apple\",\"tax\":{\"rate\":7}}");
    inbox.expect(new Price("apple", 0));
  }

  @Test
  void usualComponentsArriveEqualAlsoAtAListenerThatIsAddedLater() {
    @ClusterMessage("usual")
    record Usual(
        BigDecimal sum,
        java.time.ZonedDateTime at,
        Optional<Duration> time,
        Map<Reason, List<Price>> prices) {}
    start();
    context.addApplicationListener(ApplicationListener.forPayload(inbox.received::add));
    Usual usual =
        new Usual(
            new BigDecimal("1.10"),
            java.time.ZonedDateTime.parse("2020-01-01T12:00+01:00[Europe/Paris]"),
            Optional.empty(),
            Map.of(Reason.AWAY, List.of(APPLE)));
    delivery.publish(usual);
    inbox.expect(usual);
  }

  @Test
  void typesAreFoundByInterfacesAndInTheAnnotation() {
    start(
        new Object() {
          @EventListener({Door.class, StockNews.class})
          void on(Object message) {
            inbox.received.add(message);
          }
        });
    messages.publish("opened", "{}");
    messages.publish("sold-out", "{\"item\":\"pear\"}");
    inbox.expect(new Opened(), new StockNews.SoldOut("pear"));
  }

  @Test
  void typesAreFoundInTheDefinitionOfALazyListenerBean() {
    context.register(LazyListener.class);
    start(inbox);
    messages.publish("opened", "{}");
    messages.publish("opened", "{}");
    delivery.publish(APPLE);
    inbox.expect(new Opened(), new Opened(), APPLE);
  }

  @Test
  void typesAreFoundInThePackagesOfTheApplication() {
    AutoConfigurationPackages.register(context, StockNews.class.getPackageName());
    start(ApplicationListener.forPayload(inbox.received::add));
    messages.publish("sold-out", "{\"item\":\"pear\"}");
    inbox.expect(new StockNews.SoldOut("pear"));
  }

  @Test
  void twoRecordsWithOneNameFailTheStart() {
    AutoConfigurationPackages.register(context, Twins.class.getPackageName());
    assertThatThrownBy(() -> start(inbox))
        .isInstanceOf(InvalidClusterMessageException.class)
        .hasMessageContainingAll("Twins$One", "Twins$Other", "\"twin\"", "another name");
  }

  @Test
  void neitherOfTwoRecordsThatAreFoundAfterTheStartIsChosen(CapturedOutput output) {
    start(
        new Object() {
          @EventListener({Twins.class, MessagesMissedEvent.class})
          void on(Object event) {
            inbox.received.add(event.getClass());
          }
        });
    messages.publish("twin", "{}");
    messages.publish("twin", "{}");
    inbox.expect(MessagesMissedEvent.class, MessagesMissedEvent.class);
    assertThat(output).contains("Twins$One", "Twins$Other");
  }

  @Test
  void whatCannotBeAMessageIsRefusedWithARemedy() {
    @ClusterMessage("gossip.mine")
    record Reserved() {}
    @ClusterMessage("")
    record Nameless() {}
    @ClusterMessage("price")
    record SecondPrice() {}
    @ClusterMessage("generic")
    record Generic<T>(T value) {}
    @ClusterMessage("abstract")
    record Abstract(Door door) {}
    start(inbox);
    assertRefused("text", "Publish a record");
    assertRefused(new Reserved(), "do not begin with \"gossip.\"");
    assertRefused(new Nameless(), "1 to 128 bytes");
    assertRefused(new SecondPrice(), "another name");
    assertRefused(new Generic<>(1), "without type parameters");
    assertRefused(new Abstract(new Opened()), "Use components such as");
    assertThat(counts().published()).isZero();
  }

  @Test
  void payloadCannotNameAClass() {
    @ClusterMessage("value")
    record AsValue(Class<?> type) {}
    @ClusterMessage("key")
    record AsKey(Map<Class<?>, String> names) {}
    @ClusterMessage("id")
    record AsTypeId(@JsonTypeInfo(use = JsonTypeInfo.Id.CLASS) Door door) {}
    assertRefused(new AsValue(String.class), "must not name a class");
    assertRefused(new AsKey(Map.of(String.class, "")), "must not name a class");
    assertRefused(new AsTypeId(new Opened()), "denied");
  }

  @Test
  void sizeAndQueueAreLimitedWithoutANodeAsWell() {
    assertRefused(new Price("a".repeat(256 * 1024), 1), "room for 262,144");
    IntStream.range(0, LocalMessages.MAX_WAITING_BYTES >> 17)
        .forEach(i -> messages.publish("price", new byte[1 << 17]));
    assertRefused(APPLE, "wait for a listener");
    assertThat(counts().refused()).isEqualTo(2);
    delivery.destroy();
    await().until(() -> counts().waiting() == 0);
  }

  @Test
  void nativeImageKeepsTheRecordsOfListenersAndPackages() throws NoSuchMethodException {
    AutoConfigurationPackages.register(context, StockNews.class.getPackageName());
    context.register(Inbox.class);
    RuntimeHints hints = new RuntimeHints();
    context.refreshForAotProcessing(hints);
    MessageHints.register(context.getBeanFactory(), hints);
    assertThat(hints)
        .matches(
            RuntimeHintsPredicates.reflection().onMethodInvocation(Price.class.getMethod("cents")))
        .matches(RuntimeHintsPredicates.reflection().onType(StockNews.SoldOut.class))
        .matches(
            RuntimeHintsPredicates.resource()
                .forResource("io/gossip/library/StockNews$SoldOut.class"));
  }

  private void start(Object... beans) {
    context.registerBean(MessageDelivery.class, () -> delivery);
    for (Object bean : beans) {
      context.getBeanFactory().registerSingleton(bean.getClass().getName(), bean);
    }
    context.refresh();
  }

  private void assertRefused(Object message, String text) {
    assertThatThrownBy(() -> delivery.publish(message)).hasMessageContaining(text);
  }

  private MessageCounts counts() {
    return new MessageReport(messages, delivery).counts();
  }

  static class LazyListener {
    @Bean
    @Lazy
    ApplicationListener<PayloadApplicationEvent<Opened>> opened(Inbox inbox) {
      return event -> inbox.received.add(event.getPayload());
    }
  }
}
