package io.gossip.spring.settings.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.GossipNode;
import io.gossip.GossipNodeBuilder;
import io.gossip.Settings;
import io.gossip.crypto.Authority;
import io.gossip.crypto.SigningKey;
import io.gossip.setting.SettingRefusedException;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileSyncTest {

  private static final String LIMIT = "\"shop.limit\": \"5\"";

  private final List<GossipNode> nodes = new ArrayList<>();
  private final List<Map<String, @Nullable String>> written = new ArrayList<>();
  private Path path;

  private record Instance(Settings table, FileSync file) {
    void set(String key, String value) {
      table.set(key, value);
      file.sync();
    }

    boolean hasStoredAll() {
      return table.entries().stream().allMatch(file::holds);
    }
  }

  @BeforeEach
  void copySample(@TempDir Path folder) throws IOException {
    path = Files.writeString(folder.resolve("settings.json"), SettingsDocumentTest.sample());
  }

  @AfterEach
  void stop() {
    nodes.forEach(GossipNode::close);
  }

  @Test
  void processesThatShareAFileLoseNothingOfEachOther() {
    Instance one = start();
    Instance two = start();
    one.table.remove("shop.greeting");
    one.set("shop.a", "1");
    two.set("shop.b", "2");
    one.file.sync();
    assertThat(start().table.values())
        .containsOnlyKeys("shop.a", "shop.b", "shop.limit")
        .isEqualTo(one.table.values())
        .isEqualTo(two.table.values());
    assertThat(written).isEmpty();
  }

  @Test
  void changedAddedAndRemovedLinesBecomeWritesOnce() throws IOException {
    Instance running = start();
    edit(LIMIT, "\"shop.limit\": 6, \"shop.new\": true // sale");
    edit("\"shop.greeting\": \"", "// \"");
    start();
    running.file.sync();
    start();
    assertThat(written).hasSize(1);
    assertThat(running.table.values()).isEqualTo(Map.of("shop.limit", "6", "shop.new", "true"));
    assertThat(Files.readString(path)).contains("true // sale");
  }

  @Test
  void oldCopyOfTheFileUndoesNothing() throws IOException {
    Instance one = start();
    one.table.remove("shop.greeting");
    one.set("shop.limit", "6");
    Files.writeString(path, SettingsDocumentTest.sample());
    one.file.sync();
    assertThat(start().table.values()).isEqualTo(Map.of("shop.limit", "6"));
  }

  @Test
  void refusedEditsStayAndNameTheirLine() throws IOException {
    edit(LIMIT, LIMIT + ",\n\"secret\": 1,\n\"shop.LIMIT\": 2,\n\"shop.good\": 3");
    Instance one = start();
    one.set("shop.a", "1");
    assertThat(one.file.problems())
        .containsExactlyInAnyOrder(
            "line 8: the edit is refused: no",
            "line 9: shop.LIMIT is the same property as shop.limit in line 7: keep one");
    assertThat(written).containsExactly(Map.of("shop.good", "3"));
    assertThat(Files.readString(path)).contains("\"secret\": 1");
  }

  @Test
  void damagedFileIsKeptAndStoringGoesOnWhenItIsRemoved() throws IOException {
    Instance one = start();
    edit(LIMIT, "oops");
    byte[] damaged = Files.readAllBytes(path);
    one.set("shop.a", "1");
    assertThat(one.hasStoredAll()).isFalse();
    assertThat(one.file.problems()).singleElement().asString().startsWith("line 7");
    assertThatThrownBy(this::start)
        .hasMessageContainingAll("gossip.settings.file", "line 7", "move it away");
    assertThat(path).hasBinaryContent(damaged);
    Files.delete(path);
    one.file.sync();
    assertThat(one.file.problems()).isEmpty();
    assertThat(start().table.entries()).isEqualTo(one.table.entries());
  }

  @Test
  void failedWriteIsTriedAgainAndEditsWaitForIt() throws IOException {
    Instance one = start();
    Path obstacle = Files.createDirectories(path.resolveSibling("settings.json.tmp/obstacle"));
    edit(LIMIT, "\"shop.limit\": 6");
    one.set("shop.a", "1");
    assertThat(one.hasStoredAll()).isFalse();
    assertThat(one.file.problems()).singleElement().asString().contains("tries again");
    assertThat(written).isEmpty();
    Files.delete(obstacle);
    one.file.sync();
    assertThat(one.hasStoredAll()).isTrue();
    assertThat(written).hasSize(1);
  }

  @Test
  void beansAreNotCreatedWithEditsThatHaveToWait() throws IOException {
    edit(LIMIT, "\"shop.limit\": 6");
    assertThat(new SettingsFile(path.toString(), "shop").edits()).containsOnlyKeys("shop.limit");
    Files.createDirectories(path.resolveSibling("settings.json.tmp/obstacle"));
    assertThat(new SettingsFile(path.toString(), "shop").edits()).isEmpty();
  }

  @Test
  void laterVersionIsReadAsFarAsUnderstoodAndKeepsTheRest() throws IOException {
    edit("\"version\": 1", "\"version\": 2, \"groups\": [1, {}]");
    edit(LIMIT, LIMIT + ", \"shop.rule\": {\"if\": 1}");
    edit("{\"value\": null", "{\"until\": 9, \"value\": null");
    Instance one = start();
    one.set("shop.limit", "6");
    assertThat(one.hasStoredAll()).isTrue();
    one.set("shop.rule", "plain");
    assertThat(one.hasStoredAll()).isFalse();
    assertThat(start().table.values()).containsOnlyKeys("shop.greeting", "shop.limit");
    assertThat(Files.readString(path))
        .contains("\"version\": 2, \"groups\": [1, {}]", "{\"if\": 1}", "\"until\": 9");
  }

  @Test
  void laterVersionOfAnotherShapeIsNotWritten() throws IOException {
    edit("\"version\": 1", "\"version\": 2");
    edit("\"settings\":", "\"values\":");
    byte[] later = Files.readAllBytes(path);
    Instance one = start();
    one.set("shop.a", "1");
    assertThat(one.table.values()).containsEntry("shop.limit", "5");
    assertThat(one.file.problems()).singleElement().asString().contains("later version");
    assertThat(path).hasBinaryContent(later);
  }

  @Test
  void writesWithoutTheAuthoritysSignatureAreKeptButNotUsed() throws IOException {
    Instance one =
        start(
            GossipNode.builder()
                .settingsAuthority(new Authority(List.of(), SigningKey.generate())));
    one.set("shop.a", "1");
    assertThat(one.table.values()).containsOnlyKeys("shop.a");
    assertThat(one.file.problems()).hasSize(2).allMatch(problem -> problem.contains("not signed"));
    assertThat(Files.readString(path)).contains(LIMIT);
  }

  @Test
  void manyLinesWithoutRoomAreNotTriedOneByOne() throws IOException {
    edit(LIMIT, LIMIT + ", " + FileLimitsTest.lines(1_500, 1));
    Instance one = start();
    assertThat(one.table.values()).hasSize(1_000);
    assertThat(written).hasSizeLessThan(30);
    assertThat(one.file.problems()).singleElement().asString().contains("delete some first");
  }

  private void edit(String old, String text) throws IOException {
    Files.writeString(path, Files.readString(path).replace(old, text));
  }

  private Instance start() {
    return start(GossipNode.builder());
  }

  private Instance start(GossipNodeBuilder builder) {
    GossipNode node =
        builder.cluster("shop").bindHost(InetAddress.getLoopbackAddress()).bindPort(0).build();
    nodes.add(node);
    FileSync file =
        new FileSync(
            new SettingsFile(path.toString(), "shop"),
            node.settings(),
            changes -> {
              if (changes.containsKey("secret")) {
                throw new SettingRefusedException(SettingRefusedException.Reason.NOT_ALLOWED, "no");
              }
              written.add(changes);
              node.settings().update(changes);
            });
    node.start();
    file.sync();
    return new Instance(node.settings(), file);
  }
}
