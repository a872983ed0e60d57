package io.gossip.spring.autoconfigure;

import io.gossip.spring.GossipCacheProperties;
import io.gossip.spring.GossipInstanceProperties;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.GossipSwimProperties;
import io.gossip.spring.bus.GossipBusProperties;
import io.gossip.spring.revocation.GossipRevocationProperties;
import io.gossip.spring.settings.GossipSettingsProperties;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Keeps Spring Cloud from binding the properties of this starter again at each refresh. They are
 * immutable, and Spring Cloud would log a warning about that every time. Other classes read those
 * properties again that may change at a refresh.
 */
final class RefreshExemption implements EnvironmentPostProcessor {

  private static final String PROPERTY = "spring.cloud.refresh.never-refreshable";

  /** What Spring Cloud exempts if the user does not set the property. */
  private static final String DEFAULT_EXEMPTION = "com.zaxxer.hikari.HikariDataSource";

  @Override
  public void postProcessEnvironment(
      ConfigurableEnvironment environment, SpringApplication application) {
    Set<String> exempt = new LinkedHashSet<>();
    Collections.addAll(exempt, environment.getProperty(PROPERTY, DEFAULT_EXEMPTION).split(",", -1));
    exempt.add(GossipProperties.class.getName());
    exempt.add(GossipCacheProperties.class.getName());
    exempt.add(GossipRevocationProperties.class.getName());
    exempt.add(GossipInstanceProperties.class.getName());
    exempt.add(GossipSwimProperties.class.getName());
    exempt.add(GossipBusProperties.class.getName());
    exempt.add(GossipSettingsProperties.class.getName());
    environment
        .getPropertySources()
        .addFirst(
            new MapPropertySource(
                "gossipRefreshExemption", Map.of(PROPERTY, String.join(",", exempt))));
  }
}
