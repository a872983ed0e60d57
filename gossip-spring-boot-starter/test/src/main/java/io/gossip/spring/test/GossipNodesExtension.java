package io.gossip.spring.test;

import io.gossip.GossipNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;
import org.springframework.test.context.BootstrapWith;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/** Starts and stops the nodes of {@link GossipNodes}. */
final class GossipNodesExtension
    implements BeforeEachCallback, AfterEachCallback, ParameterResolver {

  private static final Namespace NAMESPACE = Namespace.create(GossipNodesExtension.class);
  private static final long TIMEOUT_NANOS = 30_000_000_000L;

  /** The nodes of one test, and the application's node if there is one. */
  private record Nodes(List<GossipNode> started, @Nullable GossipNode application) {

    int count() {
      return started.size() + (application == null ? 0 : 1);
    }

    boolean knowEachOther() {
      List<GossipNode> all = new ArrayList<>(started);
      if (application != null) {
        all.add(application);
      }
      return all.stream().allMatch(node -> node.members().members().size() >= count());
    }
  }

  @Override
  public void beforeEach(ExtensionContext context) throws InterruptedException {
    GossipNode application = application(context);
    List<GossipNode> started = new ArrayList<>();
    Nodes nodes = new Nodes(started, application);
    context.getStore(NAMESPACE).put(Nodes.class, nodes);
    String cluster = "test-" + UUID.randomUUID();
    GossipNode seed = application;
    for (int i = 1; i <= count(context); i++) {
      GossipNode node = LocalNodes.create("node-" + i, cluster, seed);
      started.add(node);
      node.start();
      seed = seed == null ? node : seed;
    }
    long end = System.nanoTime() + TIMEOUT_NANOS;
    while (!nodes.knowEachOther()) {
      if (System.nanoTime() - end > 0) {
        throw new AssertionError("The nodes have not found each other within 30 s: " + started);
      }
      Thread.sleep(2);
    }
  }

  private static int count(ExtensionContext context) {
    return AnnotationSupport.findAnnotation(context.getElement(), GossipNodes.class)
        .or(() ->
            AnnotationSupport.findAnnotation(context.getRequiredTestClass(), GossipNodes.class))
        .orElseThrow()
        .value();
  }

  private static @Nullable GossipNode application(ExtensionContext context) {
    boolean hasSpring =
        TestContextAnnotationUtils.hasAnnotation(
            context.getRequiredTestClass(), BootstrapWith.class);
    return hasSpring
        ? SpringExtension.getApplicationContext(context)
            .getBeanProvider(GossipNode.class)
            .getIfAvailable()
        : null;
  }

  @Override
  public void afterEach(ExtensionContext context) {
    Nodes nodes = context.getStore(NAMESPACE).get(Nodes.class, Nodes.class);
    if (nodes != null) {
      nodes.started.forEach(GossipNode::close);
    }
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter
        .getParameter()
        .getParameterizedType()
        .getTypeName()
        .equals("java.util.List<" + GossipNode.class.getName() + ">");
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    Nodes nodes = context.getStore(NAMESPACE).get(Nodes.class, Nodes.class);
    return List.copyOf(Objects.requireNonNull(nodes).started);
  }
}
