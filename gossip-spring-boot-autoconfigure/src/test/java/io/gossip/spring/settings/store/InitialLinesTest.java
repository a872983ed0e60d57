package io.gossip.spring.settings.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.GossipNode;
import io.gossip.Settings;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A file without {@code writes}, as an image brings it. */
class InitialLinesTest {

  private static final String TOO_LONG = "x".repeat(1_000);

  private final List<GossipNode> nodes = new ArrayList<>();
  @TempDir private Path folder;

  @AfterEach
  void stop() {
    nodes.forEach(GossipNode::close);
  }

  @Test
  void linesFillOnlyKeysThatWereNeverWrittenInAnySpelling() throws IOException {
    Settings cluster = cluster();
    bring("'shop.limit': 1, 'shop.oldName': 1, 'shop.new': 1");

    assertThat(open(cluster).problems()).isEmpty();

    assertThat(cluster.values()).isEqualTo(Map.of("shop.limit", "5", "shop.new", "1"));
    assertThat(new SettingsFile(path().toString(), "shop").edits()).isEmpty();
  }

  @Test
  void linesOfAMemberThatWasAloneLoseAgainstOlderWritesEvenAfterARestart() throws IOException {
    Settings cluster = cluster();
    bring("'shop.limit': 1, 'shop.old-name': 1, 'shop.new': 1");
    open(member());
    Settings restarted = member();
    open(restarted);
    assertThat(restarted.values()).hasSize(3);

    cluster.restore(restarted.entries());

    assertThat(cluster.values()).isEqualTo(Map.of("shop.limit", "5", "shop.new", "1"));
  }

  @Test
  void refusedLineStaysAnInitialValueWhenTheFileIsRewritten() throws IOException {
    Settings cluster = cluster();
    bring("'shop.new': 1,\n'shop.limit': '" + TOO_LONG + "'");
    assertThat(open(member()).problems()).singleElement().asString().startsWith("line 2: ");
    assertThat(path()).content().contains("\"writes\"");
    edit(TOO_LONG, "1");
    Settings restarted = member();
    open(restarted);
    assertThat(restarted.values()).containsEntry("shop.limit", "1");

    cluster.restore(restarted.entries());

    assertThat(cluster.values()).containsEntry("shop.limit", "5");
    assertThat(path()).content().doesNotContain("initial");
  }

  @Test
  void editCountsOnceTheFileHasWrites() throws IOException {
    Settings cluster = cluster();
    bring("'shop.limit': 1");
    FileSync file = open(cluster);

    edit("\"shop.limit\": \"5\"", "\"shop.limit\": 6, \"shop.old-name\": 7");
    file.sync();

    assertThat(cluster.values()).isEqualTo(Map.of("shop.limit", "6", "shop.old-name", "7"));
  }

  @Test
  void fileThatCannotBeWrittenFillsToo() throws IOException {
    Settings cluster = cluster();
    bring("'shop.limit': 1, 'shop.new': 1");
    Files.createDirectories(folder.resolve("settings.json.lock")); // also stops root

    FileSync file = open(cluster);

    assertThat(cluster.values()).isEqualTo(Map.of("shop.limit", "5", "shop.new", "1"));
    assertThat(new SettingsFile(path().toString(), "shop").edits()).containsKey("shop.new");
    cluster.remove("shop.new");
    file.sync();
    open(cluster);
    assertThat(cluster.values()).containsOnlyKeys("shop.limit");
  }

  /** Returns a member that has set one key and deleted another. */
  private Settings cluster() {
    Settings table = member();
    table.set("shop.limit", "5");
    table.remove("shop.old-name");
    return table;
  }

  private Settings member() {
    GossipNode node =
        GossipNode.builder()
            .cluster("shop")
            .bindHost(InetAddress.getLoopbackAddress())
            .bindPort(0)
            .build();
    nodes.add(node);
    node.start();
    return node.settings();
  }

  private FileSync open(Settings table) {
    FileSync file = new FileSync(new SettingsFile(path().toString(), "shop"), table, table::update);
    file.sync();
    return file;
  }

  private void bring(String lines) throws IOException {
    Files.writeString(path(), ("{'version': 1, 'settings': {" + lines + "}}").replace('\'', '"'));
  }

  private void edit(String old, String text) throws IOException {
    Files.writeString(path(), Files.readString(path()).replace(old, text));
  }

  private Path path() {
    return folder.resolve("settings.json");
  }
}
