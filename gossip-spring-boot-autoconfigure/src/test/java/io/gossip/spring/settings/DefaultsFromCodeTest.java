package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.binding;
import static io.gossip.spring.settings.Applications.local;
import static io.gossip.spring.settings.Applications.set;
import static io.gossip.spring.settings.Applications.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Defaults of a handle's class that Spring Boot's binder would damage. */
class DefaultsFromCodeTest {

  static class Sites {

    private final Map<String, Shop.Server> sites = new HashMap<>();
    private final List<Shop.Server> spares = new ArrayList<>();
    private final Map<String, Map<String, Integer>> prices =
        new HashMap<>(Map.of("tea", Map.of("small", 2, "large", 3)));

    Sites() {
      Shop.Server home = new Shop.Server();
      home.setHost("home");
      sites.put("main", home);
      spares.add(home);
    }

    public List<Shop.Server> getSpares() {
      return spares;
    }

    public Map<String, Shop.Server> getSites() {
      return sites;
    }

    public Map<String, Map<String, Integer>> getPrices() {
      return prices;
    }
  }

  @Test
  void entryFromCodeKeepsItsOtherParts() {
    local()
        .with(binding(Sites.class))
        .run(context -> {
          settings(context)
              .update(Map.of("shop.sites.main.port", "1", "shop.prices.tea.large", "4"));

          Sites sites = Applications.shop(context, Sites.class);
          assertThat(sites.getSites().get("main"))
              .extracting("host", "port")
              .containsExactly("home", 1);
          assertThat(sites.getPrices()).containsEntry("tea", Map.of("small", 2, "large", 4));
        });
  }

  @Test
  void oneFieldOfAnElementOfAListIsRefused() {
    local()
        .with(binding(Sites.class))
        .run(context ->
            assertThatThrownBy(() -> set(context, "shop.spares[0].port", "1"))
                .hasMessageContaining("lose [host]"));
  }
}
