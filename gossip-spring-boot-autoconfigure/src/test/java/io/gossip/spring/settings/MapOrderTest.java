package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.binding;
import static io.gossip.spring.settings.Applications.configured;
import static io.gossip.spring.settings.Applications.member;
import static io.gossip.spring.settings.Applications.settings;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.aot.AbstractAotProcessor;

class MapOrderTest {

  @Test
  void entriesKeepTheirPlacesAfterAStartFromTheFile(@TempDir Path folder) {
    Map<String, Object> file = new LinkedHashMap<>();
    List.of(".tea", ".green-tea", "[/**]", ".coffee")
        .forEach(key -> file.put("shop.prices" + key, "1"));
    ApplicationContextRunner stored =
        member("shop")
            .with(binding(Shop.class))
            .withInitializer(configured(file))
            .withPropertyValues("gossip.settings.file=" + folder.resolve("file"));
    List<String> order = List.of("water", "tea", "green-tea", "/**", "coffee", "beer");
    stored.run(context -> {
      settings(context)
          .update(
              Map.of("shop.prices.coffee", "2", "shop.prices[/**]", "3", "shop.prices.beer", "4"));
      assertThat(Applications.shop(context, Shop.class).getPrices().keySet())
          .containsExactlyElementsOf(order);
    });
    stored.run(context -> {
      Map<String, Integer> prices = Applications.shop(context, Shop.class).getPrices();
      assertThat(prices.keySet()).containsExactlyElementsOf(order);
      assertThat(prices.values()).containsExactly(1, 1, 1, 3, 2, 4);
    });
  }

  @Test
  void soDoEntriesWhoseKeysDifferOnlyInCaseOrHyphens(@TempDir Path folder) {
    Map<String, Object> file = new LinkedHashMap<>();
    List.of("a-b", "tea", "ab", "AB").forEach(key -> file.put("shop.prices[" + key + "]", "1"));
    ApplicationContextRunner stored =
        member("shop")
            .with(binding(Shop.class))
            .withInitializer(configured(file))
            .withPropertyValues("gossip.settings.file=" + folder.resolve("file"));
    stored.run(context -> settings(context).set("shop.prices[AB]", "2"));
    stored.run(context ->
        assertThat(Applications.shop(context, Shop.class).getPrices().keySet())
            .containsExactly("water", "a-b", "tea", "ab", "AB"));
  }

  @Test
  void soDoTheyIfABuildAheadOfTimeDidNotKnowTheKeys(@TempDir Path folder) {
    ApplicationContextRunner stored =
        member("shop")
            .with(binding(Shop.class))
            .withInitializer(
                configured(new TreeMap<>(Map.of("shop.prices.a", "1", "shop.prices.b", "1"))))
            .withPropertyValues("gossip.settings.file=" + folder.resolve("file"));
    stored.run(context -> settings(context).set("shop.prices.b", "2"));

    stored
        .withSystemProperties(AbstractAotProcessor.AOT_PROCESSING + "=true")
        .withBean(DefaultSslBundleRegistry.class)
        .withPropertyValues("gossip.settings.keys=")
        .withInitializer(context ->
            context.addBeanFactoryPostProcessor(afterConditions ->
                TestPropertyValues.of("gossip.settings.keys=shop.*").applyTo(context)))
        .run(context ->
            assertThat(Applications.shop(context, Shop.class).getPrices())
                .containsExactly(Map.entry("water", 1), Map.entry("a", 1), Map.entry("b", 2)));
  }
}
