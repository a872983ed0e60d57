package io.gossip.spring.support.guest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ObjectInputStream;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.autoconfigure.RefreshAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.SerializationUtils;

class OwnSerializationIdTest {

  record Further() {}

  @Test
  void sessionFindsTheBeansOfAReleaseWithAFurtherBean() throws Exception {
    byte[] session;
    try (ConfigurableApplicationContext first = start()) {
      session = Objects.requireNonNull(SerializationUtils.serialize(first.getBeanFactory()));
    }
    try (ConfigurableApplicationContext next = start(Further.class);
        ObjectInputStream stored = new ObjectInputStream(new ByteArrayInputStream(session))) {
      assertThat(stored.readObject()).isSameAs(next.getBeanFactory());
    }
  }

  private static ConfigurableApplicationContext start(Class<?>... beans) {
    return new SpringApplicationBuilder(RefreshAutoConfiguration.class)
        .sources(beans)
        .web(WebApplicationType.NONE)
        .run(
            "--spring.application.name=stored-sessions",
            "--spring.cloud.config.enabled=false",
            "--spring.main.banner-mode=off");
  }
}
