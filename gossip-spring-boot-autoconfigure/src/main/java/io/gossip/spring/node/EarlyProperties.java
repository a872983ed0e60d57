package io.gossip.spring.node;

import org.springframework.core.env.ConfigurableEnvironment;

/** The properties as far as they are known before the application has a context. */
record EarlyProperties(ConfigurableEnvironment environment) {

  /** The context that Spring Cloud starts first has none of the application's properties. */
  private static final String BOOTSTRAP = "bootstrap";

  /** Returns whether these are the application's own properties, and they leave the node on. */
  boolean wantNode() {
    return !environment.getPropertySources().contains(BOOTSTRAP)
        && "true".equalsIgnoreCase(get("gossip.enabled", "true"))
        && !get("spring.autoconfigure.exclude", "")
            .contains("io.gossip.spring.autoconfigure.GossipAutoConfiguration");
  }

  /** Returns a property as text; an empty text if it refers to one that is not known yet. */
  String get(String name, String otherwise) {
    try {
      String value = environment.getProperty(name);
      return value == null ? otherwise : value.strip();
    } catch (RuntimeException e) {
      return "";
    }
  }
}
