package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.local;
import static io.gossip.spring.settings.Applications.set;
import static io.gossip.spring.settings.Applications.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.spring.settings.binding.SettingsSource;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.core.env.CompositePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.util.Assert;

/** Beside a library such as Jasypt, which wraps each property source to decrypt its values. */
class WrappedSourcesTest {

  @Test
  void settingsDoNotCountAsOverriddenByTheirOwnWrapper() {
    local(Shop.bean())
        .run(context -> {
          set(context, "shop.limit", "8");
          MutablePropertySources sources = context.getEnvironment().getPropertySources();
          CompositePropertySource wrapper = new CompositePropertySource(SettingsSource.NAME);
          wrapper.addPropertySource(Objects.requireNonNull(sources.get(SettingsSource.NAME)));
          sources.replace(SettingsSource.NAME, wrapper);

          assertThat(settings(context).outcome("shop.limit").applied()).isOne();
        });
  }

  @Test
  void unusedPropertyThatCannotBeReadBlocksNoSetting() {
    MapPropertySource secrets =
        new MapPropertySource(
            "secrets", Map.of("other.secret", "ENC(a)", "pool.secret", "ENC(b)")) {
          @Override
          public @Nullable Object getProperty(String name) {
            Assert.state(!containsProperty(name), "wrong password");
            return null;
          }
        };
    local(Shop.bean())
        .withInitializer(context -> context.getEnvironment().getPropertySources().addLast(secrets))
        .run(context -> assertThat(set(context, "shop.limit", "8").applied()).isOne());
  }

  @Test
  void encryptedValueIsRefusedOnlyWhereItWouldBeDecrypted() {
    local()
        .withBean("lazyEncryptablePropertyDetector", Object.class)
        .run(context ->
            assertThatThrownBy(() -> set(context, "shop.text", "ENC(a)"))
                .hasMessageContaining("Jasypt"));
    local().run(context -> assertThat(set(context, "shop.text", "ENC(a)").refused()).isEmpty());
  }
}
