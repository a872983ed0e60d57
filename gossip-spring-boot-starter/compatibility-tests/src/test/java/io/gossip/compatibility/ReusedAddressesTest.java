package io.gossip.compatibility;

import static io.gossip.compatibility.Version.PRESENT;
import static io.gossip.compatibility.Version.RELEASED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A process of one version starts at the address of a departed member of another version. */
@Tag("slow")
class ReusedAddressesTest {
  private static final String ANY_PORT = "0";

  private final List<NodeProcess> started = new ArrayList<>();

  @BeforeAll
  static void prepare() {
    Version.assumeReleased();
    Awaitility.setDefaultTimeout(Duration.ofSeconds(30));
  }

  @AfterEach
  void killAll() {
    started.forEach(NodeProcess::close);
  }

  @Test
  void firstNodeWithoutSeedsIsUpgraded() {
    NodeProcess first = start("first", RELEASED, ANY_PORT);
    NodeProcess second = start("second", RELEASED, ANY_PORT, first);
    second.awaitMembers(List.of("first", "second"));

    NodeProcess upgraded = start("upgraded", PRESENT, portAfterLeave(first));

    upgraded.awaitMembers(List.of("second", "upgraded"));
    second.awaitMembers(List.of("second", "upgraded"));
  }

  @Test
  void memberWithSeedsIsNotFetchedIntoAReleasedCluster() {
    NodeProcess production = start("production", RELEASED, ANY_PORT);
    NodeProcess former = start("former", RELEASED, ANY_PORT, production);
    NodeProcess staging = start("staging", PRESENT, ANY_PORT);
    former.awaitMembers(List.of("former", "production"));

    NodeProcess reuser = start("reuser", PRESENT, portAfterLeave(former), staging);

    awaitLog(reuser, "KEPT_APART", production.address());
    reuser.awaitMembers(List.of("reuser", "staging"));
    production.awaitMembers(List.of("production"));
  }

  @Test
  void releasedNodeAtTheAddressOfADepartedMemberStaysAlone() {
    NodeProcess seed = start("seed", PRESENT, ANY_PORT);
    NodeProcess member = start("member", PRESENT, ANY_PORT, seed);
    NodeProcess former = start("former", PRESENT, ANY_PORT, seed);
    member.awaitMembers(List.of("former", "member", "seed"));
    portAfterLeave(seed);

    NodeProcess laptop = start("laptop", RELEASED, portAfterLeave(former));

    awaitLog(member, "KEPT_APART", laptop.address());
    member.awaitMembers(List.of("member"));
    assertThat(laptop.printed()).noneMatch(line -> line.startsWith("members "));
  }

  private NodeProcess start(String name, Version version, String port, NodeProcess... seeds) {
    List<String> arguments =
        Stream.concat(Stream.of(port), Stream.of(seeds).map(NodeProcess::address)).toList();
    NodeProcess node = new NodeProcess(name, version, FixedPortProgram.class, arguments);
    started.add(node);
    return node;
  }

  private static String portAfterLeave(NodeProcess node) {
    node.tell("close");
    node.awaitLine("closed");
    return node.last("started ");
  }

  private static void awaitLog(NodeProcess node, String... words) {
    await()
        .untilAsserted(() ->
            assertThat(node.printed())
                .as("output of %s", node)
                .anySatisfy(line -> assertThat(line).contains(words)));
  }
}
