package io.gossip.spring.lifecycle;

import io.gossip.spring.addressee.AddresseeCheck;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.web.server.Shutdown;
import org.springframework.boot.web.server.WebServer;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Fallback;

/**
 * Learns the ports of the web server and of the management server. The web server may belong to a
 * child context, if the context of the node has none.
 */
@Fallback
@ConditionalOnClass(WebServerInitializedEvent.class)
public final class WebServerListener implements ApplicationListener<WebServerInitializedEvent> {

  private static final Logger log = LoggerFactory.getLogger(WebServerListener.class);
  private static final String MANAGEMENT = "management";

  private final LocalService service;
  private final ServiceAnnouncement announcement;
  private final ApplicationContext context;
  private final GossipLeaveLifecycle leaving;

  /** Creates a listener for the servers of this context and of its child contexts. */
  public WebServerListener(
      LocalService service,
      ServiceAnnouncement announcement,
      ApplicationContext context,
      GossipLeaveLifecycle leaving) {
    this.leaving = leaving;
    this.service = service;
    this.announcement = announcement;
    this.context = context;
  }

  @Override
  public void onApplicationEvent(WebServerInitializedEvent event) {
    WebServerApplicationContext source = event.getApplicationContext();
    int port = event.getWebServer().getPort();
    if (port <= 0) {
      return;
    }
    if (!MANAGEMENT.equals(source.getServerNamespace())) {
      if (counts(source)) {
        announcement.webServer(port, source);
        leaving.alsoWaitFor(waitingRequests(source, port));
        warnOfSecondServer(source, port);
        if (!context.equals(source) && source instanceof ConfigurableApplicationContext child) {
          child.addApplicationListener(
              leaving); // the parent hears of a close after the child's beans
        }
      }
    } else if (counts(source.getParent())) {
      service.managementServer(port);
    }
  }

  /** Returns {@code null} if the web server does not even finish the requests that have begun. */
  private static @Nullable WaitingRequests waitingRequests(ApplicationContext source, int port) {
    Binder binder = Binder.get(source.getEnvironment());
    if (binder.bind("server.shutdown", Shutdown.class).orElse(null) == Shutdown.IMMEDIATE) {
      return null;
    }
    InetAddress bound = binder.bind("server.address", InetAddress.class).orElse(null);
    InetAddress host =
        bound == null || bound.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : bound;
    AddresseeCheck check = source.getBeanProvider(AddresseeCheck.class).getIfUnique();
    return new WaitingRequests(
        new InetSocketAddress(host, port), () -> check != null && check.calls().mayBeFollowed());
  }

  private void warnOfSecondServer(ApplicationContext source, int port) {
    if (!service.isOffered() || context.getEnvironment().containsProperty("gossip.instance.port")) {
      return;
    }
    String name = service.record().serviceId();
    OptionalInt earlier = SiblingContexts.of(source).addServer(source, name, port);
    if (earlier.isPresent()) {
      log.warn(
          "Two contexts of this application offer the service '{}', at the ports {} and {}. {}",
          name,
          earlier.getAsInt(),
          port,
          context.equals(source)
              ? "Calls alternate between them. Give each its own spring.application.name, or set"
                  + " gossip.instance.register=false in the one that needs no calls"
              : "They share a node, so only the second gets calls. Set gossip.instance.port to the"
                  + " port that callers need");
    }
  }

  /** Returns whether the service can be called at the web server of this context. */
  private boolean counts(@Nullable ApplicationContext source) {
    return context.equals(source) || (isWithin(source) && !hasOwnServer());
  }

  private boolean hasOwnServer() {
    WebServer server =
        context instanceof WebServerApplicationContext web ? web.getWebServer() : null;
    return (server != null && server.getPort() > 0) || service.isInContainer();
  }

  private boolean isWithin(@Nullable ApplicationContext inner) {
    for (ApplicationContext each = inner; each != null; each = each.getParent()) {
      if (context.equals(each)) {
        return true;
      }
    }
    return false;
  }
}
