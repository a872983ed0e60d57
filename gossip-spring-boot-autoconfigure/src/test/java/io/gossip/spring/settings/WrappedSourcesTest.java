package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.binding;
import static io.gossip.spring.settings.Applications.local;
import static io.gossip.spring.settings.Applications.set;
import static io.gossip.spring.settings.Applications.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.util.Assert;

/** Beside a library such as Jasypt, which wraps each property source to decrypt its values. */
class WrappedSourcesTest {

  @Test
  void handlesReadPastTheWrapperOfTheSettings() {
    local()
        .with(binding(Shop.class))
        .run(context -> {
          set(context, "shop.limit", "8");
          MutablePropertySources sources = context.getEnvironment().getPropertySources();
          PropertySource<?> own = Objects.requireNonNull(sources.get("gossipSettings"));
          sources.replace(
              own.getName(),
              new PropertySource<Object>(own.getName(), own.getSource()) {
                @Override
                public @Nullable Object getProperty(String key) {
                  return own.getProperty(key);
                }
              });
          set(context, "shop.limit", "9");
          assertThat(Applications.shop(context, Shop.class).getLimit()).isEqualTo(9);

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
    local()
        .with(binding(Shop.class))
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
