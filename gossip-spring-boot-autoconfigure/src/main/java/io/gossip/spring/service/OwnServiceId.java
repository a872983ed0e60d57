package io.gossip.spring.service;

import org.springframework.core.env.Environment;

/** The name of the application's service, for add-ons that also work without a node. */
public final class OwnServiceId {

  private OwnServiceId() {}

  /** Returns the id that the environment gives. */
  public static String of(Environment environment) {
    return environment.getProperty(
        "gossip.instance.service-id",
        environment.getProperty("spring.application.name", "application"));
  }
}
