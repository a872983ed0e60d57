package io.gossip.spring.autoconfigure;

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
final class JoinWaits {

  /**
   * Time for applications without a web server. Commands and jobs run as soon as they have started,
   * and must find the services then.
   */
  private static final Duration WITHOUT_WEB_SERVER = Duration.ofSeconds(1);

  /** Time for {@code min-members}. The others usually find a restarted seed within it. */
  private static final Duration FOR_OTHER_MEMBERS = Duration.ofSeconds(10);

  private JoinWaits() {}

  static JoinWait of(GossipProperties.Join join, SwimConfig swim, ApplicationContext context) {
    Duration timeout = join.startupTimeout();
    if (timeout.isZero() && join.failFast()) {
      timeout = swim.joinTimeout();
    } else if (!isSet(context) && join.minMembers() > 1) {
      timeout = FOR_OTHER_MEMBERS;
    } else if (!isSet(context) && !hasWebServer(context)) {
      timeout = WITHOUT_WEB_SERVER;
    }
    return new JoinWait(timeout, join.minMembers(), join.failFast());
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
