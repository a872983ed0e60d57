package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.crypto.Key;
import io.gossip.crypto.Keyring;
import io.gossip.netty.AddressPreference;
import io.gossip.netty.AddressPreference.Family;
import io.gossip.netty.Encryption;
import io.gossip.seed.SeedSource;
import java.net.InetAddress;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No node here is started with another address than loopback. */
class NodeWithoutKeyTest {
  private static final Key KEY = Key.random(new SplittableRandom(1));
  private static final Key WEAK = Key.ofBase64("changemechangemechangemechangeme");
  private static final SeedSource SOURCE = List::of;

  @Test
  void nodeWithoutSeedsListensOnLoopbackAndAnnouncesIt() throws Exception {
    try (GossipNode node = GossipNode.builder().bindPort(0).build()) {
      node.start();
      assertThat(node.report().toCompletableFuture().get().bound().getAddress())
          .isEqualTo(InetAddress.getLoopbackAddress())
          .isEqualTo(node.members().self().address().getAddress());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "localhost, 127.0.0.1",
    "LocalHost:7000, 127.0.0.1",
    "127.0.0.1 127.0.0.2:7000, 127.0.0.1",
    "[::1]:7000, ::1"
  })
  void nodeWithSeedsOnItsMachineListensOnLoopback(String seeds, String host) {
    assertThat(hostOf(GossipNode.builder().seeds(seeds))).isEqualTo(InetAddress.ofLiteral(host));
  }

  @Test
  void nodeListensOnTheLoopbackAddressThatItAnnounces() {
    assertThat(hostOf(GossipNode.builder().address(announcing("127.0.0.7"))))
        .isEqualTo(InetAddress.ofLiteral("127.0.0.7"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "10.0.0.1",
        "shop-0.internal",
        "localhost.example",
        "127.0.0.1.example",
        "0.0.0.0"
      })
  void seedThatMayBeOnAnotherMachineIsRefused(String seed) {
    assertRefused(GossipNode.builder().seeds("localhost", seed), "the seed " + seed + ":7946");
  }

  @Test
  void sourceOfSeedsIsRefused() {
    assertRefused(GossipNode.builder().seedSources(List.of(SOURCE)), SOURCE.name());
    assertRefused(GossipNode.builder().changingSeeds(List.of(), SOURCE), SOURCE.name());
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.0.0.0", "10.0.0.1"})
  void widerHostIsRefused(String host) {
    assertRefused(GossipNode.builder().bindHost(InetAddress.ofLiteral(host)), "bind.host");
    assertRefused(GossipNode.builder().address(announcing(host)), "advertise.host");
  }

  @Test
  void nodeOnLoopbackMayNotJoinAnotherMachine() {
    assertRefused(
        GossipNode.builder().bindHost(InetAddress.getLoopbackAddress()).seeds("10.0.0.1"),
        "10.0.0.1");
  }

  @Test
  void insecureNodeListensOnAllAddresses() {
    assertThat(hostOf(GossipNode.builder().insecure())).matches(InetAddress::isAnyLocalAddress);
    assertThat(hostOf(GossipNode.builder().seeds("10.0.0.1").insecure()))
        .matches(InetAddress::isAnyLocalAddress);
  }

  @Test
  void keyThatIsNotDemandedYetCountsAsAKey() {
    Encryption first = new Encryption(Keyring.of(KEY), false, false);
    assertThat(hostOf(GossipNode.builder().seeds("10.0.0.1").encryption(first)))
        .matches(InetAddress::isAnyLocalAddress);
  }

  @Test
  void weakKeyIsRefusedBeyondLoopbackEvenIfItIsNotThePrimaryOne() {
    for (Key weak : List.of(WEAK, Key.of(new byte[32]))) {
      Encryption keys = Encryption.with(Keyring.of(KEY, weak));
      assertRefused(GossipNode.builder().seeds("10.0.0.1").encryption(keys), "can be guessed");
      assertRefused(GossipNode.builder().encryption(keys).insecure(), "can be guessed");
    }
  }

  @Test
  void weakKeyKeepsANodeWithSeedsOnItsMachineThere() {
    Encryption weak = Encryption.with(Keyring.of(WEAK));
    assertThat(hostOf(GossipNode.builder().seeds("localhost").encryption(weak)))
        .matches(InetAddress::isLoopbackAddress);
  }

  @Test
  void nodeBeyondLoopbackTakesNoWeakKeyLater() {
    Keyring ring = Keyring.of(KEY);
    try (GossipNode node = GossipNode.builder().encryption(Encryption.with(ring)).build()) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> node.keyring(ring.with(WEAK)))
          .withMessageContaining("can be guessed");
      assertThat(node.protection().keyring()).isSameAs(ring);
    }
  }

  private static AddressPreference announcing(String host) {
    return new AddressPreference(host, null, List.of(), List.of(), Family.AUTO);
  }

  /** Before its start, a node shows the address on which it will listen. */
  private static InetAddress hostOf(GossipNodeBuilder builder) {
    try (GossipNode node = builder.build()) {
      return node.members().self().address().getAddress();
    }
  }

  private static void assertRefused(GossipNodeBuilder builder, String cause) {
    assertThatThrownBy(builder::build)
        .hasMessageContainingAll(cause, "gossip.encryption.keys", "/dev/urandom");
  }
}
