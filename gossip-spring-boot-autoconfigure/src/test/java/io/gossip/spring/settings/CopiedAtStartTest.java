package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.local;
import static io.gossip.spring.settings.Applications.set;
import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.EmbeddedValueResolverAware;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.util.StringValueResolver;

/** A reader that follows a key does not hide one that has read it for good. */
class CopiedAtStartTest {

  static class LikeAListenerAnnotation implements EmbeddedValueResolverAware {
    @Nullable String queue;

    @Override
    public void setEmbeddedValueResolver(StringValueResolver resolver) {
      queue = resolver.resolveStringValue("${shop.queue:old}");
    }
  }

  static class InConstructor {
    String queue;

    InConstructor(Environment environment) {
      queue = environment.getProperty("shop.queue", "old");
    }
  }

  record InBeanMethod() {
    @Bean
    String queue(Environment environment) {
      return environment.getProperty("shop.queue", "old");
    }
  }

  record Updater(InConstructor bean, Environment environment) {
    @EventListener
    void on(SettingsChangedEvent event) {
      bean.queue = environment.getProperty("shop.queue", "old");
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {LikeAListenerAnnotation.class, InConstructor.class, InBeanMethod.class})
  void copyNeedsARestartAlthoughOtherCodeReadsTheKeyEachTime(Class<?> copier) {
    local(copier)
        .run(
            context -> {
              assertThat(context.getEnvironment().getProperty("shop.queue")).isNull();
              assertThat(set(context, "shop.queue", "new").needRestart()).containsKey("local");
            });
  }

  @Test
  void listenerThatReadsTheKeyIsTrustedToPassItOn() {
    local(InConstructor.class, Updater.class)
        .run(context -> assertThat(set(context, "shop.queue", "new").applied()).isOne());
  }
}
