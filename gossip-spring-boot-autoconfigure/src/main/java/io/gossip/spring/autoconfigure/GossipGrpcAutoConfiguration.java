package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.addressee.AddresseeCheck;
import io.gossip.spring.lifecycle.AfterLastBean;
import io.gossip.spring.loadbalancer.grpc.DiscoveryScheme;
import io.gossip.spring.loadbalancer.grpc.GrpcReceiver;
import io.gossip.spring.loadbalancer.grpc.GrpcServers;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.Shares;
import io.gossip.spring.service.ViewWatch;
import io.grpc.ManagedChannelBuilder;
import io.grpc.NameResolver;
import io.grpc.ServerBuilder;
import java.time.InstantSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.grpc.client.GrpcChannelBuilderCustomizer;
import org.springframework.grpc.server.ServerBuilderCustomizer;

/**
 * Lets the channels of Spring gRPC call {@code discovery:///name}, and its servers check
 * addressees.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnClass({NameResolver.Args.Key.class, GrpcChannelBuilderCustomizer.class})
@ConditionalOnBean(GossipNode.class)
public final class GossipGrpcAutoConfiguration {

  /** Nested, so that the public class can be read without gRPC. */
  @Configuration(proxyBeanMethods = false)
  static class ChannelsConfiguration {

    @Bean
    DiscoveryScheme gossipGrpcScheme(
        ObjectProvider<GossipNode> node,
        ObjectProvider<GossipServices> services,
        ObjectProvider<Shares.Source> shares,
        GossipProperties properties,
        AfterLastBean last) {
      boolean avoidsSuspects =
          properties.loadbalancer().suspect() == GossipProperties.Suspect.AVOID;
      DiscoveryScheme scheme =
          new DiscoveryScheme(
              new GrpcServers(
                  services::getObject,
                  () -> shares.getIfAvailable(() -> Shares.Source.NONE),
                  () -> node.getObject().cluster(),
                  avoidsSuspects,
                  InstantSource.system(),
                  task -> new ViewWatch(node.getObject(), task)));
      last.add(scheme::stop);
      return scheme;
    }

    @Bean
    <T extends ManagedChannelBuilder<T>> GrpcChannelBuilderCustomizer<T> gossipGrpcChannels(
        DiscoveryScheme scheme) {
      return (target, builder) -> scheme.assign(builder);
    }

    /** Comes after the customizer for Spring gRPC's properties, and before the application's. */
    @Bean
    @Order(1)
    <T extends ManagedChannelBuilder<T>> GrpcChannelBuilderCustomizer<T> gossipGrpcRoutes(
        DiscoveryScheme scheme, Environment environment) {
      return (name, builder) -> scheme.route(name, builder, environment);
    }

    /** Comes last, because the interceptor that a server gets last runs first. */
    @Bean
    @Order
    <T extends ServerBuilder<T>> ServerBuilderCustomizer<T> gossipGrpcReceiver(
        ObjectProvider<AddresseeCheck> check) {
      return server -> check.ifAvailable(found -> GrpcReceiver.addTo(server, found));
    }
  }
}
