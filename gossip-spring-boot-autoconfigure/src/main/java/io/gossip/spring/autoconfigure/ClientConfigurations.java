package io.gossip.spring.autoconfigure;

import io.gossip.spring.lifecycle.AfterLastBean;
import io.gossip.spring.lifecycle.LastingReactorLoops;
import io.gossip.spring.loadbalancer.clients.FeignCalls;
import io.gossip.spring.loadbalancer.clients.GatewayAddressees;
import io.gossip.spring.loadbalancer.clients.GatewayAnswers;
import io.gossip.spring.loadbalancer.clients.GatewayCalls;
import io.gossip.spring.loadbalancer.clients.GatewayConnection;
import io.gossip.spring.loadbalancer.clients.GatewayLostCalls;
import io.gossip.spring.loadbalancer.clients.GatewayWebSockets;
import io.gossip.spring.loadbalancer.clients.MvcGatewayCalls;
import io.gossip.spring.loadbalancer.clients.RequestFactories;
import io.gossip.spring.loadbalancer.clients.RestClientCalls;
import io.gossip.spring.loadbalancer.clients.WebClientBuilders;
import io.gossip.spring.loadbalancer.clients.WebClientCalls;
import io.gossip.spring.support.beans.Declarations;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.gateway.config.HttpClientCustomizer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.core.env.Environment;
import org.springframework.web.servlet.function.ServerRequest;

/** Lets each client of Spring Cloud that the application has address, repeat and end its calls. */
final class ClientConfigurations {

  private ClientConfigurations() {}

  private static boolean repeatsOrEnds(Environment environment) {
    Binder binder = Binder.get(environment);
    return binder.bind("gossip.loadbalancer.repeat-unsent-calls", Boolean.class).orElse(true)
        || binder.bind("gossip.loadbalancer.end-lost-calls", Boolean.class).orElse(true);
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.web.client.RestClient")
  @ImportRuntimeHints(RequestFactories.Hints.class)
  static class ForRestClient {

    @Bean
    static RequestFactories gossipRequestFactories(
        ConfigurableListableBeanFactory beans, Environment environment) {
      return new RequestFactories(beans, repeatsOrEnds(environment));
    }

    @Bean
    static RestClientCalls gossipRestClientCalls(ConfigurableListableBeanFactory beans) {
      return new RestClientCalls(new Declarations(beans));
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.web.reactive.function.client.WebClient")
  @ImportRuntimeHints(WebClientBuilders.Hints.class)
  static class ForWebClient {

    @Bean
    static WebClientBuilders gossipWebClientBuilders(ConfigurableListableBeanFactory beans) {
      return new WebClientBuilders(beans);
    }

    @Bean
    static WebClientCalls gossipWebClientCalls(ConfigurableListableBeanFactory beans) {
      return new WebClientCalls(new Declarations(beans));
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(
      name = {
        "reactor.netty.http.client.HttpClient",
        "org.springframework.http.client.ReactorResourceFactory"
      })
  static class ForReactorNetty {

    @Bean
    static LastingReactorLoops gossipLastingReactorLoops(
        AfterLastBean last, ConfigurableApplicationContext context) {
      return new LastingReactorLoops(last, context::isClosed);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "feign.Client")
  @ImportRuntimeHints(FeignCalls.Hints.class)
  static class ForFeign {

    @Bean
    static FeignCalls gossipFeignCalls(ConfigurableListableBeanFactory beans) {
      return new FeignCalls(beans, /* watchesCalls= */ true);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.cloud.gateway.filter.GlobalFilter")
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
  static class ForGateway {

    @Bean
    GatewayCalls gossipGatewayCalls() {
      return new GatewayCalls();
    }

    @Bean
    GatewayLostCalls gossipGatewayLostCalls() {
      return new GatewayLostCalls();
    }

    @Bean
    GatewayAnswers gossipGatewayAnswers() {
      return new GatewayAnswers();
    }

    @Bean
    GatewayAnswers.Undecorating gossipGatewayResponses() {
      return new GatewayAnswers.Undecorating();
    }

    @Bean
    GatewayWebSockets gossipGatewayWebSockets() {
      return new GatewayWebSockets();
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "reactor.netty.http.client.HttpClient")
    static class NettyConfiguration {

      @Bean
      GatewayAddressees gossipGatewayAddressees() {
        return new GatewayAddressees();
      }

      @Bean
      HttpClientCustomizer gossipGatewayConnections() {
        return GatewayConnection::reporting;
      }
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.cloud.gateway.server.mvc.handler.ProxyExchange")
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
  @ImportRuntimeHints(MvcGatewayHints.class)
  static class ForMvcGateway {

    @Bean
    static MvcGatewayCalls gossipMvcGatewayCalls(ConfigurableListableBeanFactory beans) {
      return new MvcGatewayCalls(new Declarations(beans));
    }
  }

  static class MvcGatewayHints implements RuntimeHintsRegistrar {

    @Override
    public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
      hints.proxies().registerJdkProxy(ServerRequest.class);
    }
  }
}
