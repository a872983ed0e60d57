package io.gossip.spring.diagnostics;

import io.gossip.UnsupportedVersionException;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;

/**
 * Stops the start on a Spring Boot that is too old, before a missing class or method does. That
 * includes {@code gossip.enabled=false}, with which parts of the starter still run. It uses only
 * what those versions have. Spring Cloud's own check names a Spring Boot that is too new for it.
 */
final class SpringBootVersionCheck
    implements ApplicationListener<ApplicationEnvironmentPreparedEvent>, Ordered {

  @Override
  public int getOrder() {
    return 0; // when the log is set up, and before EarlyClassLoading
  }

  @Override
  public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
    String version = String.valueOf(SpringBootVersion.getVersion());
    if (version.matches("[123]\\..*|4\\.0\\.[0-6](\\D.*)?")) {
      throw new UnsupportedVersionException(
          "Spring Boot 4.0.7",
          "Spring Boot " + version,
          "Upgrade Spring Boot: older versions bring a Netty that can be attacked through the gossip"
              + " port. Until then, remove the starter and take part with Eureka's client");
    }
  }
}
