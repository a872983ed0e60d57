package io.gossip.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Nodes of the released version and of this one, each in a process of its own, on loopback. */
@Tag("slow")
@Tag("gate")
class MixedClusterTest {

  @TempDir static Path folder;

  private final List<NodeProcess> running = new ArrayList<>();

  @BeforeAll
  static void prepare() throws Exception {
    Version.assumeReleased();
    Awaitility.setDefaultTimeout(Duration.ofSeconds(30));
    Protection.writeCertificate(certificate());
  }

  @AfterEach
  void killAll() {
    running.forEach(NodeProcess::close);
  }

  @ParameterizedTest
  @EnumSource
  void nodesOfBothVersionsAreOneCluster(Protection protection) {
    NodeProcess a = start("a", Version.RELEASED, protection);
    NodeProcess b = start("b", Version.PRESENT, protection);
    NodeProcess c = start("c", Version.RELEASED, protection);
    NodeProcess d = start("d", Version.PRESENT, protection);
    awaitAllSeeAll();

    a.tell("put colour red");
    b.tell("put size large");
    for (NodeProcess node : List.of(c, d)) {
      node.awaitLine("a Updated {colour=red}");
      node.awaitLine("b Updated {size=large}");
    }

    for (NodeProcess node : running) {
      node.awaitWatching();
      assertThat(node.last("refused ")).as("packets that %s refused", node).isEqualTo("[]");
    }

    assertKillIsProven(c);
    assertKillIsProven(d);

    a.tell("close");
    b.awaitLine("a Left");
  }

  @ParameterizedTest
  @EnumSource
  void upgradeMemberByMemberLosesNone(Protection protection) {
    List<String> names = List.of("a", "b", "c");
    names.forEach(name -> start(name, Version.RELEASED, protection));
    awaitAllSeeAll();
    for (String name : names) {
      NodeProcess former = running.remove(0);
      former.tell("close");
      running.forEach(other -> other.awaitLine(name + " Left"));
      former.close();
      start(name, Version.PRESENT, protection);
      awaitAllSeeAll();
    }
    for (NodeProcess node : running) {
      assertThat(node.printed()).noneMatch(line -> line.contains(" Failed "));
    }
  }

  @ParameterizedTest
  @CsvSource({"RELEASED, PRESENT", "PRESENT, RELEASED"})
  void membersShareMessagesSettingsAndNumbersBesideOneThatUsesNone(
      Version sender, Version listener) {
    NodeProcess a = start("a", Version.RELEASED, Protection.KEYS);
    NodeProcess b = start("b", sender, Protection.KEYS);
    NodeProcess c = start("c", listener, Protection.KEYS);
    awaitAllSeeAll();

    c.tell("listen");
    c.awaitLine("listening");
    b.tell("share");

    Awaitility.await()
        .untilAsserted(() -> {
          c.tell("shared");
          assertThat(c.last("shared ")).isEqualTo("[1, {limit=5}, 7.0]");
        });
    a.awaitWatching();
    assertThat(a.last("refused ")).isEqualTo("[]");
  }

  private NodeProcess start(String name, Version version, Protection protection) {
    List<String> arguments = new ArrayList<>(List.of(protection.name(), certificate().toString()));
    running.stream().limit(1).map(NodeProcess::address).forEach(arguments::add);
    NodeProcess node = new NodeProcess(name, version, NodeProgram.class, arguments);
    running.add(node);
    return node;
  }

  private static Path certificate() {
    return folder.resolve("certificate.p12");
  }

  private void awaitAllSeeAll() {
    List<String> names = running.stream().map(NodeProcess::name).sorted().toList();
    running.forEach(node -> node.awaitMembers(names));
  }

  /**
   * Kills a node and checks the evidence of the other nodes. The end of its connections shows a
   * crash at once; without them, the others would have to wait for missing answers.
   */
  private void assertKillIsProven(NodeProcess killed) {
    running.forEach(NodeProcess::awaitWatching);
    running.remove(killed);
    killed.close();
    for (NodeProcess node : running) {
      assertThat(node.awaitLine(killed.name() + " Failed"))
          .as("what %s has against %s", node.name(), killed)
          .contains("LINK_LOST", "REFUSED");
    }
  }
}
