package io.gossip.spring.keys;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.crypto.Key;
import io.gossip.spring.autoconfigure.GossipAutoConfiguration;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class GossipKeysTest {

  @Test
  void keyThatIsStillAcceptedIsNotCalledGone() {
    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class))
        .withPropertyValues(
            "gossip.bind.host=127.0.0.1", "gossip.bind.port=0", "gossip.encryption.keys=" + key())
        .run(context -> {
          GossipKeys keys = context.getBean(GossipKeys.class);
          String old = keys.state().keys().get(0);
          keys.change(List.of(Key.ofBase64(key())));

          assertThatThrownBy(() -> keys.remove(old)).hasMessageContaining("is being removed");
        });
  }

  private static String key() {
    byte[] bytes = new byte[32];
    new SecureRandom().nextBytes(bytes);
    return Base64.getEncoder().encodeToString(bytes);
  }
}
