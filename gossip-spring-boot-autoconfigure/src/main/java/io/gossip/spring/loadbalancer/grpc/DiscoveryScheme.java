package io.gossip.spring.loadbalancer.grpc;

import io.gossip.spring.service.ServiceRecord;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.LoadBalancerProvider;
import io.grpc.LoadBalancerRegistry;
import io.grpc.ManagedChannelBuilder;
import io.grpc.MethodDescriptor;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import java.net.URI;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Makes the scheme {@code discovery} known to gRPC while the context lives. gRPC has one registry
 * for the whole process, so each channel of Spring's factory is also told to which context it
 * belongs.
 */
public final class DiscoveryScheme implements InitializingBean {

  private static final String SCHEME = "discovery";
  private static final NameResolver.Args.Key<GrpcServers> SERVERS =
      NameResolver.Args.Key.create("gossip");

  private static final NameResolver.Args.Key<ChannelAddressees> ADDRESSEES =
      NameResolver.Args.Key.create("gossip addressees");

  private final GrpcServers servers;
  private final NameResolverProvider provider = new Provider();
  private final LoadBalancerProvider policy = GroupBalancer.provider();

  /** Creates the scheme for these servers. */
  public DiscoveryScheme(GrpcServers servers) {
    this.servers = servers;
  }

  /**
   * Lets a channel use the node of this context, and name the addressee of its calls. A channel
   * with another scheme sends what it did before.
   */
  public void assign(ManagedChannelBuilder<?> channel) {
    try {
      ChannelAddressees addressees = new ChannelAddressees();
      channel
          .setNameResolverArg(SERVERS, servers)
          .setNameResolverArg(ADDRESSEES, addressees)
          .intercept(addressees);
    } catch (UnsupportedOperationException e) {
      // The builder of another transport: its channels use the context that started first.
    }
  }

  /**
   * Lets a channel follow lanes and shares if it has this scheme, and calls its servers in turn. A
   * builder tells neither, so they are read from the properties of Spring gRPC.
   *
   * @param name the target of the channel, or its name in the properties
   */
  public void route(String name, ManagedChannelBuilder<?> channel, Environment environment) {
    String inBoot = "channel." + name + ".";
    String inSpringGrpc = name.equals("default") ? "default-channel." : "channels." + name + ".";
    String target =
        first(environment, inBoot + "target", inSpringGrpc + "address")
            .orElseGet(() -> environment.resolvePlaceholders(name));
    String wanted =
        first(
                environment,
                inBoot + "default.load-balancing-policy",
                inSpringGrpc + "default-load-balancing-policy",
                "default-channel.default-load-balancing-policy")
            .orElse(GroupBalancer.DELEGATE);
    if (!StringUtils.startsWithIgnoreCase(target, SCHEME + ":")) {
      return;
    }
    channel.intercept(
        new ClientInterceptor() {
          @Override
          public <Q, A> ClientCall<Q, A> interceptCall(
              MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            return GrpcLanes.naming(next.newCall(method, options));
          }
        });
    if (wanted.equals(GroupBalancer.DELEGATE)) {
      channel.defaultLoadBalancingPolicy(GroupBalancer.POLICY);
    }
  }

  private static Optional<String> first(Environment environment, String... properties) {
    Binder binder = Binder.get(environment);
    return Stream.of(properties)
        .map(each -> ConfigurationPropertyName.adapt("spring.grpc.client." + each, '.'))
        .flatMap(
            each -> Stream.ofNullable(binder.bind(each, Bindable.of(String.class)).orElse(null)))
        .findFirst();
  }

  @Override
  public void afterPropertiesSet() {
    NameResolverRegistry.getDefaultRegistry().register(provider);
    LoadBalancerRegistry.getDefaultRegistry().register(policy);
  }

  /** Ends the scheme, and the updates of its channels. */
  public void stop() throws Exception {
    NameResolverRegistry.getDefaultRegistry().deregister(provider);
    LoadBalancerRegistry.getDefaultRegistry().deregister(policy);
    servers.close();
  }

  private final class Provider extends NameResolverProvider {

    @Override
    public String getDefaultScheme() {
      return SCHEME;
    }

    @Override
    protected boolean isAvailable() {
      return true;
    }

    /** The lowest, so that the default scheme stays, and so does the application's own resolver. */
    @Override
    protected int priority() {
      return 0;
    }

    @Override
    public @Nullable NameResolver newNameResolver(URI target, NameResolver.Args args) {
      if (!SCHEME.equalsIgnoreCase(target.getScheme())) {
        return null;
      }
      String service = target.getSchemeSpecificPart().replaceAll("^/+|/$", "");
      if (!ServiceRecord.isServiceId(service)) {
        throw new IllegalArgumentException(
            "The target of a channel must be like discovery:///inventory, with the name of a service (a host name, so without underscores) and no port, but was '"
                + target
                + "'");
      }
      return new ServiceResolver(
          service,
          Objects.requireNonNullElse(args.getArg(SERVERS), servers),
          Objects.requireNonNullElseGet(args.getArg(ADDRESSEES), ChannelAddressees::new),
          args);
    }
  }
}
