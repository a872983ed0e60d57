package io.gossip.spring.properties;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.GossipProperties;
import org.junit.jupiter.api.Test;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.mock.env.MockEnvironment;

class RefreshExemptionTest {

  private static final String PROPERTY = "spring.cloud.refresh.never-refreshable";

  @Test
  void classesOfTheUserAndOfGossipAreBothNeverRefreshed() {
    MockEnvironment environment = new MockEnvironment().withProperty(PROPERTY, "com.example.Pool");
    assertThat(exempt(environment))
        .contains("com.example.Pool", GossipProperties.class.getName())
        .doesNotContain("com.zaxxer.hikari.HikariDataSource");
  }

  @Test
  void withoutASettingOfTheUserSpringCloudsDefaultStaysExempt() {
    assertThat(exempt(new MockEnvironment()))
        .contains("com.zaxxer.hikari.HikariDataSource", GossipProperties.class.getName());
  }

  @Test
  void classesThatALaterSourceNamesAreNeverRefreshed() {
    MockEnvironment environment = new MockEnvironment();
    assertThat(exempt(environment)).doesNotContain("com.example.Pool");
    environment.setProperty(PROPERTY, "com.example.Pool");
    assertThat(environment.getRequiredProperty(PROPERTY, String[].class))
        .contains("com.example.Pool", GossipProperties.class.getName());
  }

  private static String[] exempt(MockEnvironment environment) {
    GenericApplicationContext context = new GenericApplicationContext();
    context.setEnvironment(environment);
    new RefreshExemption().initialize(context);
    return environment.getRequiredProperty(PROPERTY, String[].class);
  }
}
