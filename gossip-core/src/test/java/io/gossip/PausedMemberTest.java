package io.gossip;

import static io.gossip.Certificates.authority;
import static io.gossip.Certificates.context;
import static io.gossip.Certificates.issue;
import static io.gossip.LoopbackNodes.names;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.crypto.Key;
import io.gossip.crypto.Keyring;
import io.gossip.crypto.SigningKey;
import io.gossip.membership.Accusation;
import io.gossip.membership.Evidence;
import io.gossip.membership.MembershipEvent.Suspected;
import io.gossip.netty.Encryption;
import io.gossip.netty.Signing;
import io.gossip.netty.Tls;
import io.netty.pkitesting.X509Bundle;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A member whose process is paused, under each kind of protection that streams can have. */
@Timeout(60)
class PausedMemberTest {

  private static final X509Bundle CA = authority("ca");
  private static final Encryption KEYS =
      Encryption.with(Keyring.of(Key.random(new SecureRandom())));
  private static final Tls TLS = Tls.with(context(issue(CA, "one.shop.internal"), CA));

  private final LoopbackNodes nodes = new LoopbackNodes();
  private final CountDownLatch resumed = new CountDownLatch(1);

  enum Protected {
    NOT,
    BY_KEYS,
    BY_TLS,
    BY_KEYS_AND_TLS,
    BY_KEYS_AND_SIGNATURES
  }

  private static GossipNodeBuilder protect(GossipNodeBuilder node, Protected how) {
    return switch (how) {
      case NOT -> node;
      case BY_KEYS -> node.encryption(KEYS);
      case BY_TLS -> node.tls(TLS);
      case BY_KEYS_AND_TLS -> node.encryption(KEYS).tls(TLS);
      case BY_KEYS_AND_SIGNATURES ->
          node.encryption(KEYS).signing(new Signing(SigningKey.generate(), false, true));
    };
  }

  @AfterEach
  void stopNodes() {
    resumed.countDown();
    nodes.close();
  }

  @ParameterizedTest
  @EnumSource(Protected.class)
  void pausedMemberIsFoundUnresponsiveUnderEachProtection(Protected how) {
    List<GossipNode> all =
        List.of(
            nodes.start("a", builder -> protect(builder, how)),
            nodes.start("b", builder -> protect(builder, how)),
            nodes.start("c", builder -> protect(builder, how)));
    await().until(() -> all.stream().allMatch(node -> names(node).size() == 3));
    List<Evidence> found = new CopyOnWriteArrayList<>();
    all.get(0)
        .subscribe((event, view) -> {
          if (event instanceof Suspected suspected) {
            suspected.accusations().stream().map(Accusation::evidence).forEach(found::add);
          }
        });

    CompletionStage<Void> paused = pause(all.get(2));

    await().until(() -> !found.isEmpty());
    assertThat(found).containsOnly(Evidence.UNRESPONSIVE);
    resumed.countDown();
    assertThat(paused).succeedsWithin(Duration.ofSeconds(10));
  }

  /**
   * Blocks the node's I/O thread until the test continues; its kernel still accepts connections.
   * Tries again if the report was complete so early that this runs on the test's thread.
   */
  private CompletionStage<Void> pause(GossipNode node) {
    Thread test = Thread.currentThread();
    return node.report()
        .thenCompose(answer -> Thread.currentThread() == test ? pause(node) : blockThread());
  }

  private CompletionStage<Void> blockThread() {
    try {
      resumed.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return CompletableFuture.completedFuture(null);
  }
}
