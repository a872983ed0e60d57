package io.gossip.spring.support.isolation;

import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.core.SpringProperties;

/** A start that ends when the beans exist, and only fills the JVM's AOT cache. */
public final class TrainingRun {

  private TrainingRun() {}

  /** Returns whether this process is one. */
  public static boolean isOn() {
    return DefaultLifecycleProcessor.ON_REFRESH_VALUE.equalsIgnoreCase(
        SpringProperties.getProperty(DefaultLifecycleProcessor.EXIT_PROPERTY_NAME));
  }
}
