package io.gossip.spring.settings.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.GossipNode;
import io.gossip.Settings;
import io.gossip.setting.Setting;
import io.gossip.wire.TableEntry;
import io.gossip.wire.TableName;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileLimitsTest {

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1001   | 1       | 1,000 settings
          10000  | 1       | 1,000 settings
          400000 | 1       | 15,000 keys
          400    | 800     | 262,144 bytes
          1      | 9000000 | 8,388,608 bytes
          """)
  void fileBeyondALimitIsRefusedAndKept(int keys, int length, String limit) throws IOException {
    String text = "{\"version\": 1, \"settings\": {" + lines(keys, length) + "}}";
    Files.writeString(path(), text);

    assertThatThrownBy(this::open)
        .hasMessageContainingAll("gossip.settings.file", "more than " + limit, "remove some");
    assertThat(Files.readString(path())).isEqualTo(text);
  }

  @Test
  void fileWithMoreWritesThanATableHoldsIsRefused() throws IOException {
    store(writes("key", 4_001, "1"));

    assertThatThrownBy(this::open).hasMessageContaining("more than 4,000 written values");
  }

  @Test
  void largestTableAfterPartitionsOpensWhole() throws IOException {
    List<Setting> writes = new ArrayList<>(writes("gone", 1_000, null));
    writes.addAll(writes("shop[\"ü\\]", 4_000, "\1\"\\\r\n€😀/*".repeat(17)));
    store(writes);
    byte[] before = Files.readAllBytes(path());

    try (GossipNode node =
        GossipNode.builder().cluster("shop").bindHost(InetAddress.getLoopbackAddress()).build()) {
      Settings table = node.settings();
      FileSync file = new FileSync(open(), table, table::update);
      file.sync();

      assertThat(file.problems()).isEmpty();
      assertThat(table.entries()).hasSameSizeAs(writes);
      assertThat(writes).allMatch(file::holds);
      assertThat(Files.readAllBytes(path())).isEqualTo(before);
    }
  }

  static String lines(int count, int length) {
    return IntStream.range(0, count)
        .mapToObj(index -> "\"k" + index + "\": \"" + "x".repeat(length) + "\"")
        .collect(Collectors.joining(",\n"));
  }

  private static List<Setting> writes(String prefix, int count, @Nullable String value) {
    return IntStream.range(0, count)
        .mapToObj(index ->
            new TableEntry(
                TableName.SETTINGS,
                prefix + index,
                value,
                1_798_000_000_000L,
                "w".repeat(128),
                List.of(),
                null))
        .map(Setting::of)
        .toList();
  }

  private void store(List<Setting> writes) throws IOException {
    SettingsDocument document = new SettingsDocument(null, "shop");
    writes.forEach(write -> document.put(write.key(), write));
    Files.write(path(), document.toBytes());
  }

  private SettingsFile open() {
    return new SettingsFile(path().toString(), "shop");
  }

  private Path path() {
    return folder.resolve("settings.json");
  }
}
