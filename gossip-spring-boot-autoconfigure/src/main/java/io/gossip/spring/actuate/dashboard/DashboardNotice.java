package io.gossip.spring.actuate.dashboard;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.web.server.ManagementPortType;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.actuate.endpoint.web.WebEndpointsSupplier;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.Environment;

/**
 * Logs once where the dashboard is, or why there is none although {@code gossip.dashboard.enabled}
 * is set.
 */
public final class DashboardNotice implements ApplicationListener<ApplicationReadyEvent> {

  private static final Logger log = LoggerFactory.getLogger(DashboardNotice.class);

  private final ObjectProvider<WebEndpointsSupplier> endpoints;
  private final ObjectProvider<PathMappedEndpoints> paths;
  private final boolean gossipExposed;
  private final boolean servable;
  private boolean logged;

  /**
   * Logs nothing before the application is ready.
   *
   * @param gossipExposed whether the endpoint {@code gossip}, which the dashboard reads, is
   *     available over the web
   * @param servable whether Spring MVC or WebFlux serves the endpoints
   */
  public DashboardNotice(
      ObjectProvider<WebEndpointsSupplier> endpoints,
      ObjectProvider<PathMappedEndpoints> paths,
      boolean gossipExposed,
      boolean servable) {
    this.endpoints = endpoints;
    this.paths = paths;
    this.gossipExposed = gossipExposed;
    this.servable = servable;
  }

  @Override
  public void onApplicationEvent(ApplicationReadyEvent event) {
    if (logged) {
      return;
    }
    logged = true;
    String path = path();
    if (path != null) {
      log.info(
          "The dashboard is at {}{}", path, port(event.getApplicationContext().getEnvironment()));
    } else if (gossipExposed && !servable) {
      log.warn(
          "gossip.dashboard.enabled is set, but there is no dashboard, because this application"
              + " does not serve its endpoints with Spring MVC or WebFlux (Jersey cannot serve the"
              + " dashboard): add spring-boot-webmvc with a DispatcherServlet, or"
              + " spring-boot-webflux");
    } else if (gossipExposed) {
      log.warn(
          "gossip.dashboard.enabled is set, but the endpoint {} is excluded or has no access: check"
              + " management.endpoints.web.exposure.exclude and management.endpoint.{}.access",
          DashboardEndpoint.ID,
          DashboardEndpoint.ID);
    } else {
      log.warn(
          "gossip.dashboard.enabled is set, but there is no dashboard, because the endpoint gossip"
              + " that it reads is not available over the web: add gossip to"
              + " management.endpoints.web.exposure.include, and a web server if there is none");
    }
  }

  /**
   * Returns the path of the dashboard; {@code null} if its endpoint is not exposed or has no
   * operation.
   */
  private @Nullable String path() {
    WebEndpointsSupplier exposed = endpoints.getIfAvailable();
    PathMappedEndpoints mapped = paths.getIfAvailable();
    if (exposed == null || mapped == null) {
      return null;
    }
    EndpointId id = EndpointId.of(DashboardEndpoint.ID);
    return exposed.getEndpoints().stream()
            .anyMatch(endpoint ->
                endpoint.getEndpointId().equals(id) && !endpoint.getOperations().isEmpty())
        ? mapped.getPath(id)
        : null;
  }

  private static String port(Environment environment) {
    return ManagementPortType.get(environment) == ManagementPortType.DIFFERENT
        ? " of the management port"
        : "";
  }
}
