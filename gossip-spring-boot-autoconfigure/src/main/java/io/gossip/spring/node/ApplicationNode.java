package io.gossip.spring.node;

import io.gossip.GossipNode;
import io.gossip.membership.NodeId;
import io.gossip.netty.MemberFilter;
import io.gossip.netty.Signing;
import io.gossip.seed.SeedSource;
import io.gossip.spring.GossipConnectionDetails;
import io.gossip.spring.GossipInstanceProperties;
import io.gossip.spring.GossipNodeCustomizer;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.lifecycle.SiblingContexts;
import io.gossip.swim.SwimConfig;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/** Makes the node of an application from its properties and beans. */
public final class ApplicationNode {

  private ApplicationNode() {}

  /** Creates the node, and notes in {@code identity} what was generated for it. */
  public static GossipNode create(
      GeneratedIdentity identity,
      GossipProperties properties,
      GossipInstanceProperties instance,
      SwimConfig swim,
      GossipConnectionDetails connection,
      ConfigurableApplicationContext context) {
    Environment environment = context.getEnvironment();
    SslBundles available = context.getBeanProvider(SslBundles.class).getIfAvailable();
    StreamTlsFactory tls = new StreamTlsFactory(properties.ssl(), available);
    Signing signing = IdentityFactory.of(properties, available);
    NodeFactory factory = new NodeFactory(properties, instance, environment);
    factory
        .withSources(context.getBeanProvider(SeedSource.class).orderedStream().toList())
        .askAgain(connection);
    if (SiblingContexts.of(context).addNode(context)) {
      factory.besideSibling();
    }

    String registry = environment.getProperty("gossip.registry.authority");
    GossipNodeCustomizer authority =
        builder ->
            builder.registryAuthority(
                AuthorityFactory.of("gossip.registry.authority", registry, available));
    GossipNode node =
        factory.create(
            swim,
            NodeFactory.seedsOf(connection),
            tls,
            signing,
            context.getBeanProvider(MemberFilter.class).getIfAvailable(),
            Stream.concat(
                Stream.of(authority),
                context.getBeanProvider(GossipNodeCustomizer.class).orderedStream()));
    identity.set(factory.generatedId(), signing);
    return node;
  }

  /**
   * Generates the id and the key again, for a process that is restored from a checkpoint.
   *
   * @return the new id; {@code null} if the application has chosen the id, which then stays
   */
  public static @Nullable NodeId renew(
      GossipNode node,
      GeneratedIdentity identity,
      GossipProperties properties,
      GossipInstanceProperties instance,
      ApplicationContext context) {
    if (!node.id().equals(identity.id())) {
      return null;
    }
    NodeId id = new NodeId(new NodeFactory(properties, instance, context.getEnvironment()).id());
    Signing signing = node.protection().signing();
    if (Objects.equals(signing, identity.signing())) {
      signing =
          IdentityFactory.of(
              properties, context.getBeanProvider(SslBundles.class).getIfAvailable());
    }
    node.rename(id, signing);
    identity.set(id, signing);
    return id;
  }
}
