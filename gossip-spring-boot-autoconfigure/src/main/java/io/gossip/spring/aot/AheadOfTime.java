package io.gossip.spring.aot;

import org.slf4j.LoggerFactory;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.env.Environment;

/**
 * Whether the application is being built ahead of time. The settings of its deployment are not
 * known then. So the beans that depend on them are built in, and check the settings when the
 * application starts.
 */
public final class AheadOfTime {

  private AheadOfTime() {}

  /** Warns if the node exists in spite of its switch, which only the build has read. */
  public static void warnIfSwitchedOffTooLate(Environment environment) {
    if ("false".equalsIgnoreCase(environment.getProperty("gossip.enabled"))) {
      LoggerFactory.getLogger(AheadOfTime.class)
          .warn(
              "gossip.enabled=false has no effect, because this application was built ahead of time"
                  + " with a gossip node. Build it with this property, or set"
                  + " gossip.instance.register=false so that it gets no calls");
    }
  }

  /** Returns whether this is the build, and not a start. */
  public static boolean isBuilding() {
    return Boolean.getBoolean(AbstractAotProcessor.AOT_PROCESSING);
  }
}
