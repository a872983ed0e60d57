package io.gossip.spring.bus;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.GossipNode;
import io.gossip.spring.settings.SettingCheck;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.bus.event.EnvironmentChangeRemoteApplicationEvent;

class BusRulesTest {

  private static @Nullable String whyRefused(BusRules rules, String key) {
    return rules.whyRefused(
        new EnvironmentChangeRemoteApplicationEvent("test", "a", () -> "**", Map.of(key, "7")));
  }

  @Test
  void valuesThatWouldNotTakeEffectAreRefused() {
    // Local types get no metadata file, which would hide that of the module.
    @ConfigurationProperties("shop")
    record Shop(List<String> hosts, int maxItems) {}
    @EnableConfigurationProperties(Shop.class)
    record Application() {}
    new ApplicationContextRunner()
        .withUserConfiguration(Application.class)
        .run(context -> {
          BusRules rules =
              new BusRules(
                  GossipNode.builder().build(), SettingCheck.of(List.of("shop.*"), context), false);
          rules.recordSet(Set.of("shop.max-items"));
          assertThat(whyRefused(rules, "shop.max-items")).isNull();
          assertThat(whyRefused(rules, "shop.maxItems")).contains("set before as shop.max-items");
          assertThat(whyRefused(rules, "shop.hosts[1]")).contains("set the whole list");
        });
  }
}
