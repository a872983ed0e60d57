package io.gossip.spring.diagnostics;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.annotation.Order;

/**
 * Asks for the Spring Cloud that belongs to the application's Spring Boot. Spring Cloud itself asks
 * for another Spring Boot, although an application may have it only through the starter.
 */
@Order(0)
final class SpringCloudVersionFailureAnalyzer implements FailureAnalyzer {

  private static final String FAILURE =
      "org.springframework.cloud.configuration.CompatibilityNotMetException";

  @Override
  public @Nullable FailureAnalysis analyze(Throwable failure) {
    Throwable cause = NestedExceptionUtils.getMostSpecificCause(failure);
    String boot = String.valueOf(SpringBootVersion.getVersion());
    if (!cause.getClass().getName().equals(FAILURE)
        || !String.valueOf(cause.getMessage()).contains(boot)) { // it checks other things too
      return null;
    }
    return new FailureAnalysis(
        "The Spring Cloud on the class path, which the gossip starter uses, does not support Spring Boot "
            + boot
            + ".",
        "Import the BOM org.springframework.cloud:spring-cloud-dependencies in the version for your Spring Boot: the newest 2025.1.x for 4.0 and 4.1, 2026.0.x for 4.2. https://spring.io/projects/spring-cloud lists all versions.",
        cause);
  }
}
