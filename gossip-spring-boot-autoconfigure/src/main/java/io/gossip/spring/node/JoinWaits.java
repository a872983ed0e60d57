package io.gossip.spring.node;

import io.gossip.spring.GossipProperties;
import io.gossip.spring.lifecycle.JoinWait;
import io.gossip.swim.SwimConfig;
import java.time.Duration;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Decides how long the start waits for the cluster, by the properties and the kind of application.
 */
public final class JoinWaits {

  /**
   * Time for applications without a web server. Commands and jobs run as soon as they have started,
   * and must find the services then.
   */
  private static final Duration WITHOUT_WEB_SERVER = Duration.ofSeconds(1);

  /** Time for {@code min-members}. */
  private static final Duration FOR_OTHER_MEMBERS = Duration.ofSeconds(10);

  /** Two rounds of the members' search for a missing seed. */
  private static final Duration TO_BE_FOUND = Duration.ofMillis(500);

  private JoinWaits() {}

  /** Returns the wait of this application. */
  public static JoinWait of(
      GossipProperties properties, SwimConfig swim, ApplicationContext context) {
    GossipProperties.Join join = properties.join();
    Duration timeout = join.startupTimeout();
    if (timeout.isZero() && join.failFast()) {
      timeout = swim.joinTimeout();
    } else if (!isSet(context) && join.minMembers() > 1) {
      timeout = FOR_OTHER_MEMBERS;
    } else if (!isSet(context) && !hasWebServer(context)) {
      timeout = WITHOUT_WEB_SERVER;
    }
    boolean mayBeSeed = properties.bind().port() != 0;
    Duration toBeFound = mayBeSeed && !isSet(context) ? TO_BE_FOUND : Duration.ZERO;
    boolean asksAllPorts = SharedPorts.areAllAsked(properties, context.getEnvironment());
    return new JoinWait(timeout, join.minMembers(), join.failFast(), toBeFound, asksAllPorts);
  }

  private static boolean isSet(ApplicationContext context) {
    return Binder.get(context.getEnvironment())
        .bind("gossip.join.startup-timeout", Duration.class)
        .isBound();
  }

  private static boolean hasWebServer(ApplicationContext context) {
    return ClassUtils.isPresent(
            "org.springframework.boot.web.server.context.WebServerApplicationContext",
            context.getClassLoader())
        && context instanceof WebServerApplicationContext;
  }
}
