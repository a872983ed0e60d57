package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.binding;
import static io.gossip.spring.settings.Applications.configured;
import static io.gossip.spring.settings.Applications.member;
import static io.gossip.spring.settings.Applications.set;
import static io.gossip.spring.settings.Applications.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** A list can be set with commas, or with a key for each element. */
class ListFormsTest {
  static class Lists {
    private final List<Integer> sizes = new ArrayList<>();
    private final Map<String, Object> any = new HashMap<>();

    private final List<String> names = new ArrayList<>();

    private String[] tags = {};

    public String[] getTags() {
      return tags;
    }

    public void setTags(String[] tags) {
      this.tags = tags;
    }

    public List<String> getNames() {
      return names;
    }

    public List<Integer> getSizes() {
      return sizes;
    }

    public Map<String, Object> getAny() {
      return any;
    }
  }

  @Test
  void elementsThatAWholeListHidesAreNotCalledApplied() {
    application()
        .run(context -> {
          set(context, "shop.sizes", "3,4");

          assertThat(set(context, "shop.sizes[0]", "5").refused().values())
              .singleElement()
              .asString()
              .contains("shop.sizes has the whole list");
          assertThat(Applications.shop(context, Lists.class).getSizes()).containsExactly(3, 4);
        });
  }

  @Test
  void listWithoutATypeKeepsItsFormThroughARestartAndADeletion(@TempDir Path folder) {
    ApplicationContextRunner stored =
        application().withPropertyValues("gossip.settings.file=" + folder.resolve("file"));
    stored.run(context -> {
      set(context, "shop.any.ports", "7");
      assertThat(Applications.shop(context, Lists.class).getAny())
          .containsEntry("ports", Map.of("0", 7));
    });
    stored.run(context -> {
      assertThat(Applications.shop(context, Lists.class).getAny())
          .containsEntry("ports", Map.of("0", 7));
      settings(context).remove("shop.any.ports");
      assertThat(Applications.shop(context, Lists.class).getAny())
          .containsEntry("ports", Map.of("0", 1, "1", 2));
    });
  }

  @Test
  void partOfAConfiguredListIsRefusedAndAWholeOneIsTaken() {
    Applications.local()
        .with(binding(Shop.class))
        .withInitializer(configured(Map.of("shop.servers[0].host", "a", "shop.servers[0].port", 1)))
        .run(context -> {
          assertThatThrownBy(() -> set(context, "shop.servers[0].port", "2"))
              .hasMessageContaining("would hide the rest of the configured shop.servers");

          settings(context)
              .update(Map.of("shop.servers[0].host", "b", "shop.servers[0].port", "2"));

          assertThatThrownBy(() -> settings(context).remove("shop.servers[0].host"))
              .hasMessageContaining("set the whole list");
          assertThat(Applications.shop(context, Shop.class).getServers())
              .extracting("host", "port")
              .containsExactly(tuple("b", 2));
        });
  }

  @Test
  void textCannotReplaceAMapWithoutAType() {
    application()
        .run(context ->
            assertThatThrownBy(() -> set(context, "shop.any.mail", "none"))
                .hasMessageContaining("is a map or an object"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[]",
        "[a, b]",
        "[eu-west, us-east]",
        "['a']",
        "[http://a:80/, b@c.de]",
        "[\"a\",\"b\"]"
      })
  void listInBracketsIsRefusedForHandlesAndFlags(String json) {
    application()
        .withInitializer(configured(Map.of("feature.names[0]", "ada")))
        .run(context -> {
          for (String key : List.of("shop.names", "shop.tags", "feature.names")) {
            assertThatThrownBy(() -> set(context, key, json))
                .hasMessageContaining("without brackets");
            for (String text :
                List.of("[::1],[a-z]", "[fe80::1]", "[a-z0-9]", "[,;]", "[ERROR],[WARN]")) {
              assertThat(set(context, key, text).refused()).isEmpty();
            }
          }
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"3,4,", "3,4O", "3 4"})
  void flagWithAListOfNumbersTakesOnlyNumbers(String wrong) {
    application()
        .withInitializer(configured(Map.of("feature.ids[0]", 1)))
        .run(context -> {
          assertThatThrownBy(() -> set(context, "feature.ids", wrong))
              .hasMessageContaining("needs numbers");
          assertThat(set(context, "feature.ids", "3, 4").refused()).isEmpty();
          assertThat(set(context, "feature.ids", "").refused()).isEmpty();
        });
  }

  @Test
  void endpointDeletesAllElementsByTheKeyOfTheirList() {
    application()
        .run(context -> {
          settings(context)
              .update(
                  Map.of("shop.sizes[0]", "1", "shop.sizes[1]", "2", "shop.any.mail.host", "away"));
          GossipSettingsEndpoint endpoint = Applications.endpoint(context);

          endpoint.removeByParameter("shop.sizes", SecurityContext.NONE);
          settings(context).set("shop.any[404]", "missing");
          endpoint.removeByParameter("shop.any", SecurityContext.NONE);

          assertThat(settings(context).values())
              .containsOnlyKeys("shop.any.mail.host", "shop.any[404]");
          assertThat(Applications.shop(context, Lists.class).getSizes()).isEmpty();
        });
  }

  private static ApplicationContextRunner application() {
    return member("shop")
        .with(binding(Lists.class))
        .withInitializer(
            configured(
                Map.of(
                    "shop.any.ports[0]", 1, "shop.any.ports[1]", 2, "shop.any.mail.host", "home")));
  }
}
