package io.gossip.spring.support.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.support.DelegatingSmartContextLoader;
import org.springframework.test.context.support.TestPropertySourceUtils;

class IsolatedTestsTest {

  private final GenericApplicationContext context = new GenericApplicationContext();
  private final ConfigurableEnvironment environment = context.getEnvironment();

  @Test
  void theSeedsOfTheApplicationAreLeftOut() {
    application("gossip.seeds[0]", "prod.internal");
    isolate();
    assertThat(environment.getProperty("gossip.seeds")).isEmpty();
    assertThat(environment.getProperty("gossip.bind.host")).isEqualTo("127.0.0.1");
  }

  @Test
  void soTheyAreIfALibraryWrapsEachPropertySource() {
    application("gossip.seeds", "prod.internal");
    isolate();

    for (PropertySource<?> each : environment.getPropertySources().stream().toList()) {
      PropertySource<?> wrapper =
          new PropertySource<Object>(each.getName(), each.getSource()) {
            @Override
            public @Nullable Object getProperty(String name) {
              return each.getProperty(name);
            }
          };
      environment.getPropertySources().replace(each.getName(), wrapper);
    }

    assertThat(environment.getProperty("gossip.seeds")).isEmpty();
  }

  @Test
  void aTestThatSetsSeedsIsNotIsolated() {
    application("gossip.seeds", "prod.internal");
    test("gossip.seeds=127.0.0.1:17946");
    isolate();
    assertThat(environment.getProperty("gossip.seeds")).isEqualTo("127.0.0.1:17946");
    assertThat(environment.getProperty("gossip.bind.host")).isNull();
  }

  @Test
  void otherPropertiesOfTheTestAreKept() {
    test("gossip.bind.host=127.0.0.2");
    isolate();
    assertThat(environment.getProperty("gossip.bind.host")).isEqualTo("127.0.0.2");
    assertThat(environment.getProperty("gossip.seeds")).isEmpty();
  }

  @Test
  void aPortInUseIsReplacedByAnyFreePort() throws IOException {
    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      application("gossip.bind.port", other.getLocalPort());
      isolate();
      assertThat(environment.getProperty("gossip.bind.port", Integer.class)).isZero();
    }
  }

  @Test
  void aTestThatStubsTheApplicationsOwnServiceDoesNotCallItself() {
    application("spring.application.name", "shop");
    test("spring.cloud.discovery.client.simple.instances.stock[0].uri=http://localhost:1");
    isolate();
    assertThat(environment.getProperty("gossip.discovery.include-self")).isNull();

    test("spring.cloud.discovery.client.simple.instances.shop[0].uri=http://localhost:2");
    assertThat(environment.getProperty("gossip.discovery.include-self")).isEqualTo("false");
  }

  @Test
  void onePropertyTurnsTheIsolationOff() {
    application("gossip.seeds", "prod.internal");
    test("gossip.test.isolated=false");
    isolate();
    assertThat(environment.getProperty("gossip.seeds")).isEqualTo("prod.internal");
  }

  private void application(String name, Object value) {
    environment
        .getPropertySources()
        .addLast(new MapPropertySource("application", Map.of(name, value)));
  }

  private void test(String property) {
    TestPropertySourceUtils.addInlinedPropertiesToEnvironment(environment, property);
  }

  private void isolate() {
    new IsolatedTests()
        .customizeContext(
            context,
            new MergedContextConfiguration(
                getClass(), null, null, null, new DelegatingSmartContextLoader()));
  }
}
