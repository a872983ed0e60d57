package io.gossip.spring.autoconfigure;

import org.springframework.core.env.Environment;

/** The name of the application's service, for add-ons that also work without a node. */
final class OwnServiceId {

  private OwnServiceId() {}

  static String of(Environment environment) {
    return environment.getProperty(
        "gossip.instance.service-id",
        environment.getProperty("spring.application.name", "application"));
  }
}
