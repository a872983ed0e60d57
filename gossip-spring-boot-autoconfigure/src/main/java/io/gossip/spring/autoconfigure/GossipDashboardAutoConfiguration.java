package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.spring.actuate.GossipEndpoint;
import io.gossip.spring.actuate.dashboard.DashboardEndpoint;
import io.gossip.spring.actuate.dashboard.DashboardExposure;
import io.gossip.spring.actuate.dashboard.DashboardNotice;
import io.gossip.spring.actuate.dashboard.ReactiveHeaders;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.actuate.endpoint.web.WebEndpointsSupplier;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.reactive.DispatcherHandler;
import org.springframework.web.servlet.DispatcherServlet;

/**
 * The dashboard {@code /actuator/gossipdashboard}, if {@code gossip.dashboard.enabled} is set and
 * the endpoint {@code gossip} is available. It needs endpoints that Spring Boot serves with Spring
 * MVC or WebFlux, because each of them has its own way to set headers. It is not available with
 * Jersey, even if the classes of Spring MVC are present.
 */
@AutoConfiguration(
    after = GossipAutoConfiguration.class,
    afterName = "org.springframework.boot.webmvc.autoconfigure.DispatcherServletAutoConfiguration")
@ConditionalOnClass({WebEndpoint.class, ConditionalOnAvailableEndpoint.class})
@ConditionalOnBean(GossipNode.class)
@ConditionalOnBooleanProperty("gossip.dashboard.enabled")
public final class GossipDashboardAutoConfiguration {

  @Bean
  DashboardNotice gossipDashboardNotice(
      ObjectProvider<WebEndpointsSupplier> endpoints,
      ObjectProvider<PathMappedEndpoints> paths,
      ObjectProvider<DashboardExposure> exposure,
      ObjectProvider<DashboardEndpoint> dashboard) {
    return new DashboardNotice(
        endpoints, paths, exposure.getIfAvailable() != null, dashboard.getIfAvailable() != null);
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnWebApplication
  @ConditionalOnAvailableEndpoint(endpoint = GossipEndpoint.class, exposure = EndpointExposure.WEB)
  static class ServedConfiguration {

    @Bean
    static DashboardExposure gossipDashboardExposure() {
      return new DashboardExposure();
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    @ConditionalOnClass(
        value = DispatcherServlet.class,
        name = "org.springframework.boot.webmvc.actuate.endpoint.web.WebMvcEndpointHandlerMapping")
    @ConditionalOnBean(DispatcherServlet.class)
    static class ServletConfiguration {

      @Bean
      DashboardEndpoint gossipDashboardEndpoint(ObjectProvider<PathMappedEndpoints> paths) {
        return DashboardEndpoint.servlet(paths::getObject);
      }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
    @ConditionalOnClass(
        value = DispatcherHandler.class,
        name =
            "org.springframework.boot.webflux.actuate.endpoint.web.WebFluxEndpointHandlerMapping")
    static class ReactiveConfiguration {

      @Bean
      DashboardEndpoint gossipDashboardEndpoint(ObjectProvider<PathMappedEndpoints> paths) {
        return DashboardEndpoint.reactive(paths::getObject);
      }

      @Bean
      ReactiveHeaders gossipDashboardHeaders(ObjectProvider<PathMappedEndpoints> paths) {
        return new ReactiveHeaders(paths::getObject);
      }
    }
  }
}
