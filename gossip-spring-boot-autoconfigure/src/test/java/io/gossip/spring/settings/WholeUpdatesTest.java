package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.binding;
import static io.gossip.spring.settings.Applications.local;
import static io.gossip.spring.settings.Applications.member;
import static io.gossip.spring.settings.Applications.set;
import static io.gossip.spring.settings.Applications.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.spring.Cluster;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.util.Assert;

/** A handle takes or refuses together the keys that have arrived. */
class WholeUpdatesTest {

  record Partner(@DefaultValue("old") String host, @DefaultValue("old") String token) {}

  record Server(String host, int port) {}

  record Pool(@DefaultValue List<Server> servers) {}

  private final List<String> connected = new CopyOnWriteArrayList<>();

  private final UnaryOperator<ApplicationContextRunner> partner =
      Applications.subscribing(
          Partner.class,
          now -> {
            Assert.state(!now.host().equals("down"), "no connection");
            connected.add(now.host() + "/" + now.token());
          });

  @Test
  void callbackThatFailsNeverGetsTheOldHostWithANewToken() {
    member("shop")
        .with(partner)
        .run(context -> {
          settings(context).update(Map.of("shop.host", "second", "shop.token", "second"));
          settings(context).update(Map.of("shop.host", "down", "shop.token", "third"));
          Applications.awaitRecord(context, "shop.token");

          assertThat(set(context, "shop.token", "fourth").refused()).containsKey("shop");
          assertThat(set(context, "shop.other", "1").refused()).isEmpty();
          assertThat(connected).containsOnly("old/old", "second/second").endsWith("second/second");

          assertThat(set(context, "shop.host", "fourth").applied()).isOne();
          assertThat(connected).endsWith("fourth/fourth");
        });
  }

  @Test
  void newcomerKeepsAKeyWhoseDeletionWasRefusedWithAnother() {
    member("shop")
        .with(partner)
        .run(first -> {
          settings(first).update(Map.of("shop.host", "second", "shop.token", "second"));
          Map<String, String> update = new HashMap<>(Map.of("shop.host", "down"));
          update.put("shop.token", null);
          settings(first).update(update);
          Applications.awaitRecord(first, "shop.token");

          member("newcomer")
              .with(partner)
              .with(Applications.joining(first))
              .run(second ->
                  assertThat(Applications.shop(second, Partner.class))
                      .isEqualTo(new Partner("second", "second")));
        });

    assertThat(connected).containsOnly("old/old", "second/second");
  }

  @Test
  void restartedMemberAndNewcomerGetTheLastGoodPair(@TempDir Path folder) {
    ApplicationContextRunner stored =
        member("shop")
            .with(partner)
            .withPropertyValues("gossip.settings.file=" + folder.resolve("file"));
    stored.run(context -> {
      settings(context).update(Map.of("shop.host", "second", "shop.token", "second"));
      settings(context).update(Map.of("shop.host", "down", "shop.token", "third"));
      Applications.awaitRecord(context, "shop.token");
    });

    stored.run(first ->
        member("newcomer")
            .with(partner)
            .with(Applications.joining(first))
            .run(second ->
                assertThat(List.of(first, second))
                    .map(each -> Applications.shop(each, Partner.class))
                    .containsOnly(new Partner("second", "second"))));

    assertThat(connected).containsOnly("old/old", "second/second");
  }

  @Test
  void keyThatOneHandleRefusesKeepsItsUpdateFromAnotherThatSharesIt() {
    record Login(@DefaultValue("0") int token) {}
    member("shop")
        .with(partner)
        .with(binding(Login.class))
        .run(context -> {
          Cluster.node(context).settings().update(Map.of("shop.host", "new", "shop.token", "text"));

          assertThat(
                  settings(context)
                      .awaitApplied("shop.host", "new", null, Cluster.PATIENCE)
                      .refused())
              .containsEntry(
                  "shop",
                  "shop.host is refused together with another key: shop.token needs a value of type int");
          assertThat(connected).containsExactly("old/old");
        });
  }

  @Test
  void eachOfTwoWrongKeysCanBeCorrectedByItself() {
    record Size(int width, int height) {}
    member("shop")
        .with(binding(Size.class))
        .run(context -> {
          Cluster.node(context)
              .settings()
              .update(Map.of("shop.width", "wide", "shop.height", "high"));
          Applications.awaitRecord(context, "shop.width");

          assertThat(set(context, "shop.width", "1").refused()).hasSize(1);
          assertThat(set(context, "shop.height", "2").applied()).isOne();
          assertThat(Applications.shop(context, Size.class)).isEqualTo(new Size(1, 2));
        });
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void listThatNeedsSeveralPacketsIsNotRefusedWhileItArrives(CapturedOutput output) {
    Map<String, @Nullable String> list = new HashMap<>();
    for (int i = 0; i < 150; i++) {
      list.put("shop.servers[" + i + "].host", "stock-" + i + ".internal");
      list.put("shop.servers[" + i + "].port", "8080");
    }
    member("writer")
        .run(writer ->
            member("reader")
                .with(binding(Pool.class))
                .with(Applications.joining(writer))
                .run(reader -> {
                  Cluster.awaitMembers(writer, 2);

                  settings(writer).update(list);

                  await()
                      .atMost(Cluster.PATIENCE)
                      .untilAsserted(() -> {
                        assertThat(settings(reader).values()).isEqualTo(list);
                        assertThat(Applications.shop(reader, Pool.class).servers()).hasSize(150);
                      });
                  assertThat(Cluster.node(reader).settings().entries()).hasSize(300);
                  assertThat(output).doesNotContain("is not used here");
                }));
  }

  @Test
  void refusalCountsAfterASecondWithoutANewKeyAndAfterHalfAMinuteAtTheLatest() {
    long second = Refusals.QUIET.toNanos();
    Refusals refusals = new Refusals();
    refusals.chosen(
        new ValueCheck.Choice(
            Map.of(), Map.of("a", "wrong", "b", "with a"), List.of(Set.of("a", "b"))));
    refusals.written(Set.of("a"), Set.of("a"), 0);
    for (long now = 0; now < 30 * second; now += second / 2) {
      refusals.written(Set.of("b"), Set.of("b"), now);
      refusals.decide(now);
      assertThat(refusals.reasons()).isEmpty();
    }

    refusals.decide(30 * second);
    assertThat(refusals.reasons()).containsOnlyKeys("a");
    refusals.decide(31 * second);
    assertThat(refusals.reasons()).containsOnlyKeys("a", "b");
  }

  @Test
  void changeAndNewHandleBindNoObjectOfAnotherHandle() {
    AtomicInteger built = new AtomicInteger();
    record Counting(AtomicInteger count) implements ConfigurationPropertiesBindHandlerAdvisor {
      @Override
      public BindHandler apply(BindHandler handler) {
        count.incrementAndGet();
        return handler;
      }
    }
    local()
        .withBean(Counting.class, built)
        .run(context -> {
          for (int i = 0; i < 100; i++) {
            settings(context).set("shop.t" + i + ".port", "1");
            settings(context).bind("shop.t" + i, Server.class);
          }
          built.set(0);

          settings(context).bind("shop.new", Server.class);
          assertThat(built).hasValue(1);
          settings(context).set("shop.t7.port", "2");
          assertThat(built).as("the writer's check, the member's, and the object").hasValue(4);
        });
  }

  @Test
  void callbackThatWritesIsNotCalledWhileItRuns() {
    local()
        .run(context -> {
          settings(context)
              .bind("shop", Partner.class)
              .subscribe(now -> {
                if (now.host().equals("new")) {
                  settings(context).set("shop.token", "new");
                }
                connected.add(now.host() + "/" + now.token());
              });

          settings(context).set("shop.host", "new");

          assertThat(connected).containsExactly("old/old", "new/old", "new/new");
        });
  }
}
