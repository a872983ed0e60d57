package io.gossip.compatibility;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Applications of the release and of this version, each in a process of its own, on loopback. */
@Tag("slow")
@Tag("gate")
class MixedAddOnsTest {

  @TempDir Path folder;

  private final List<NodeProcess> running = new ArrayList<>();

  @BeforeEach
  void prepare() throws Exception {
    Version.assumeReleased();
    Awaitility.setDefaultTimeout(Duration.ofSeconds(60));
    AddOnApplication.writeAuthority(folder);
  }

  @AfterEach
  void killAll() {
    running.forEach(NodeProcess::close);
  }

  @Test
  void eachVersionGetsWhatTheOtherShares() {
    NodeProcess released = start("a", Version.RELEASED, "");
    NodeProcess present = start("b", Version.PRESENT, released.address());
    running.forEach(each -> each.awaitReport("members", "2"));

    assertShares(released, present);
    assertShares(present, released);
    present.tell("outcome shop.writer");
    present.awaitLine("not answered []");

    released.tell("number 3");
    present.tell("number 4");
    running.forEach(each -> each.awaitReport("sum", "7.0"));
  }

  @Test
  void largeAndManyMessagesPassOverStreamsInBothDirections() {
    NodeProcess released = start("a", Version.RELEASED, "");
    NodeProcess present = start("b", Version.PRESENT, released.address());
    running.forEach(each -> each.awaitReport("members", "2"));

    released.tell("import 1 200000");
    released.tell("import 5000 10");
    present.awaitReport("rows", "5001 missed false");
    present.tell("import 1 200000");
    present.tell("import 5000 10");

    running.forEach(each -> each.awaitReport("rows", "10002 missed false"));
  }

  @ParameterizedTest
  @CsvSource({"RELEASED, PRESENT", "PRESENT, RELEASED"})
  void newMemberGetsTheSettingsAndRevocationsThatTheOtherVersionHolds(
      Version first, Version second) {
    NodeProcess holder = start("a", first, "");
    holder.tell("set shop.limit 5");
    holder.tell("revoke stolen");
    holder.awaitReport("revoked", "[stolen]");

    NodeProcess newMember = start("b", second, holder.address());

    newMember.awaitReport("settings", "{shop.limit=5}");
    newMember.awaitReport("revoked", "[stolen]");
  }

  private static void assertShares(NodeProcess sender, NodeProcess receiver) {
    sender.tell("greet " + sender.name());
    receiver.awaitLine("greeted " + sender.name());

    sender.tell("set shop.writer " + sender.name());
    receiver.awaitReport("settings", "{shop.writer=" + sender.name() + "}");
    sender.tell("remove shop.writer");
    receiver.awaitReport("settings", "{}");

    sender.tell("revoke stolen");
    receiver.awaitReport("revoked", "[stolen]");
    sender.tell("lift stolen");
    receiver.awaitReport("revoked", "[]");

    receiver.tell("fill");
    receiver.awaitReport("cached", "[apple, pear, plum]");
    sender.tell("evict pear");
    receiver.awaitReport("cached", "[apple, plum]");
  }

  private NodeProcess start(String name, Version version, String seed) {
    NodeProcess application =
        new NodeProcess(name, version, AddOnProgram.class, List.of(folder.toString(), seed));
    running.add(application);
    return application;
  }
}
