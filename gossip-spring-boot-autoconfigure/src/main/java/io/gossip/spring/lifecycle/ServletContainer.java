package io.gossip.spring.lifecycle;

import io.gossip.membership.AddressText;
import io.gossip.spring.service.ServiceRecord;
import io.gossip.spring.support.tasks.Background;
import jakarta.servlet.GenericServlet;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletRegistration;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.core.env.Environment;

/**
 * The servlet container in which the application runs as a WAR. The service is {@code STARTING}
 * until the container answers calls for it.
 */
public final class ServletContainer implements SmartInitializingSingleton, DisposableBean {

  /*
   * Spring's start is only the first step of a container's. Listeners, filters and servlets follow,
   * and then the other WARs. All the while, the port accepts connections and answers nothing. The
   * Servlet API has no event for the end of either wait. So a servlet without a mapping is
   * initialized last, and then the port is asked for an answer.
   */

  private static final Logger log = LoggerFactory.getLogger(ServletContainer.class);

  private final LocalService service;
  private final ServletContext servletContext;
  private final int port;
  private final Background waiter = new Background("gossip-container");

  /** Creates the container. Only the properties can name its port. */
  public ServletContainer(
      LocalService service, ServletContext servletContext, Environment environment) {
    this.service = service;
    this.servletContext = servletContext;
    this.port = environment.getProperty("server.port", Integer.class, 0);
  }

  @Override
  public void afterSingletonsInstantiated() {
    service.container(port, servletContext.getContextPath());
    if (service.isOffered() && addLastServlet()) {
      waiter.start();
      service.awaitContainer(true);
    }
  }

  private boolean addLastServlet() {
    try {
      ServletRegistration.Dynamic last = servletContext.addServlet("gossipStart", new Last());
      if (last != null) {
        last.setLoadOnStartup(Integer.MAX_VALUE);
      }
      return last != null;
    } catch (IllegalStateException | UnsupportedOperationException e) {
      return false; // the container has started already, or is the mock of a test
    }
  }

  private void awaitAnswer() {
    try {
      ServiceRecord own = service.record();
      if (own.hasPort()) {
        awaitAnswer(own);
      } else {
        log.warn(
            "Service {} cannot be called, because a WAR does not know the port of its container."
                + " Set server.port to it, or gossip.instance.register=false if it needs no calls",
            own.serviceId());
      }
    } finally {
      if (waiter.isRunning()) {
        service.awaitContainer(false);
        waiter.stopAfterCurrentTask();
      }
    }
  }

  private void awaitAnswer(ServiceRecord own) {
    if (!servletContext.getContextPath().isEmpty()) {
      log.info(
          "Callers add the context path of this application: http://{}{}/",
          own.serviceId(),
          servletContext.getContextPath());
    }
    int local = port > 0 ? port : own.port();
    if (!FirstAnswer.await(new InetSocketAddress(InetAddress.getLoopbackAddress(), local))
        && !FirstAnswer.await(new InetSocketAddress(own.host(), own.port()))
        && waiter.isRunning()) {
      log.warn(
          "Service {} is announced at {}, which accepts no connection from this process at the"
              + " moment. Check that server.port is the port of the servlet container",
          own.serviceId(),
          AddressText.of(own.host(), own.port()));
    }
  }

  @Override
  public void destroy() {
    waiter.stop();
  }

  private final class Last extends GenericServlet {

    @Override
    public void init() {
      waiter.soon(ServletContainer.this::awaitAnswer);
    }

    @Override
    public void service(ServletRequest request, ServletResponse response) {
      throw new IllegalStateException("this servlet has no mapping, but was called");
    }
  }
}
