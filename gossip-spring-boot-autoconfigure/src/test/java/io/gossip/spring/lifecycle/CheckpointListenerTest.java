package io.gossip.spring.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.GossipNode;
import io.gossip.membership.NodeId;
import io.gossip.netty.Signing;
import io.gossip.spring.GossipNodeCustomizer;
import io.gossip.spring.autoconfigure.GossipAutoConfiguration;
import java.util.Objects;
import java.util.UUID;
import org.crac.Context;
import org.crac.Core;
import org.crac.Resource;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class CheckpointListenerTest {

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class))
          .withPropertyValues(
              "gossip.cluster-name=test-" + UUID.randomUUID(),
              "gossip.bind.host=127.0.0.1",
              "gossip.bind.port=0",
              "gossip.shutdown.drain-delay=0s");

  @Test
  void anApplicationRestoredFromACheckpointIsANewMember() {
    runner
        .withPropertyValues("gossip.identity.sign=true")
        .run(context -> {
          GossipNode node = context.getBean(GossipNode.class);
          NodeId id = node.id();
          Signing signing = Objects.requireNonNull(node.protection().signing());

          restore(context.getBean(CheckpointListener.class), context::stop, context::start);

          assertThat(node.id()).isNotEqualTo(id);
          assertThat(node.members().self().id()).isEqualTo(node.id());
          assertThat(Objects.requireNonNull(node.protection().signing()).key().publicKey())
              .isNotEqualTo(signing.key().publicKey());
          assertThat(context.getBean(LocalService.class).record().instanceId())
              .isEqualTo(node.id().value());
        });
  }

  @Test
  void aNodeIdFromThePropertiesIsKept() {
    runner
        .withPropertyValues("gossip.node-id=orders-1")
        .run(context -> {
          restore(context.getBean(CheckpointListener.class), context::stop, context::start);
          assertThat(context.getBean(GossipNode.class).id()).isEqualTo(new NodeId("orders-1"));
        });
  }

  @Test
  void aNameFromTheApplicationStays() {
    runner
        .withBean(GossipNodeCustomizer.class, () -> node -> node.id("orders-frontend"))
        .run(context -> {
          restore(context.getBean(CheckpointListener.class), context::stop, context::start);
          assertThat(context.getBean(GossipNode.class).id())
              .isEqualTo(new NodeId("orders-frontend"));
        });
  }

  /** Stops, restores and starts the application, as Spring and a JVM with checkpoints do. */
  private static void restore(Resource resource, Runnable stop, Runnable start) throws Exception {
    Context<Resource> context = Core.getGlobalContext();
    stop.run();
    resource.beforeCheckpoint(context);
    start.run();
    resource.afterRestore(context);
  }
}
