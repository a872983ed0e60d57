package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.local;
import static io.gossip.spring.settings.Applications.set;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;

/** What an init method has created, but not derived from a property. */
class InitStateTest {

  static class Tokens implements InitializingBean {
    private final Consumer<Tokens> init;
    String secret = "";
    String header = "";
    Map<String, String> sessions = Map.of();
    int lifetime;

    Tokens(Consumer<Tokens> init) {
      this.init = init;
    }

    public void setLifetime(int lifetime) {
      this.lifetime = lifetime;
    }

    @Override
    public void afterPropertiesSet() {
      init.accept(this);
      header = secret + lifetime;
    }
  }

  @Test
  void secretThatFillsAGapStaysAndOtherStateIsDerivedFromIt() {
    with(bean -> bean.secret = bean.secret.isEmpty() ? UUID.randomUUID().toString() : bean.secret)
        .run(context -> {
          Tokens tokens = context.getBean(Tokens.class);
          String secret = tokens.secret;

          set(context, "shop.lifetime", "1");

          assertThat(set(context, "shop.lifetime", "2").applied()).isOne();
          assertThat(tokens.secret).isEqualTo(secret);
          assertThat(tokens.header).isEqualTo(secret + 2);
        });
  }

  @Test
  void secretThatEachRunWouldReplaceStaysUntilARestart() {
    with(bean -> bean.secret = UUID.randomUUID().toString())
        .run(context -> {
          String secret = context.getBean(Tokens.class).secret;

          assertThat(set(context, "shop.lifetime", "1").needRestart()).containsKey("local");
          assertThat(context.getBean(Tokens.class).secret).isEqualTo(secret);
        });
  }

  @Test
  void soDoesWhatTheApplicationHasCollected() {
    with(bean -> bean.sessions = new HashMap<>())
        .run(context -> {
          context.getBean(Tokens.class).sessions.put("ada", "1");

          assertThat(set(context, "shop.lifetime", "1").needRestart()).containsKey("local");
          assertThat(context.getBean(Tokens.class).sessions).containsKey("ada");
        });
  }

  private static ApplicationContextRunner with(Consumer<Tokens> init) {
    // Local, because the metadata of a member class would hide that of the starter.
    record Beans(Consumer<Tokens> init) {
      @Bean
      @ConfigurationProperties("shop")
      Tokens tokens() {
        return new Tokens(init);
      }
    }
    return local().withBean(Beans.class, () -> new Beans(init));
  }
}
