package io.gossip.spring.settings.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.gossip.setting.Setting;
import io.gossip.spring.settings.store.SettingsDocument.Edit;
import io.gossip.wire.TableEntry;
import io.gossip.wire.TableName;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsDocumentTest {

  /** Users have files like this one. Never change it: a later version gets its own. */
  static String sample() throws IOException {
    return Files.readString(Path.of("src/test/resources/settings-version-1.json"))
        .replace("\r", "");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void versionOneOpensHoweverAnEditorSavesIt(String charset) throws IOException {
    for (String mark : List.of("", "\uFEFF")) {
      for (String end : List.of("\n", "\r\n", "\r")) {
        SettingsDocument document =
            new SettingsDocument(
                (mark + sample().replace("\n", end)).getBytes(Charset.forName(charset)), "shop");
        assertThat(document.edits()).isEmpty();
        assertThat(document.writes().values())
            .extracting(Setting::key, Setting::value)
            .containsExactlyInAnyOrder(
                tuple("feature.old", null),
                tuple("shop.greeting", "Grüß \"Gott\""),
                tuple("shop.limit", "5"));
        assertThat(document.toBytes())
            .asString(UTF_8)
            .isEqualTo(end.length() == 2 ? sample().replace("\n", end) : sample());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "\"1\"", "1.0"})
  void versionOneOpensWithDecomposedAccentsAndAnyFormOfItsNumber(String version)
      throws IOException {
    String saved =
        Normalizer.normalize(sample(), Normalizer.Form.NFD)
            .replace("\"version\": 1", "\"version\": " + version);

    SettingsDocument document = read(saved);

    assertThat(document.writes()).isEqualTo(read(sample()).writes());
    assertThat(document.edits()).isEmpty();
    assertThatThrownBy(() -> read(saved.replace("Gott", "Gatt")))
        .hasMessageContaining("does not match its proof");
  }

  @Test
  void keyWithDecomposedAccentsStaysOneKeyThroughEditsAndWrites() throws IOException {
    String key = "shop.prices[café]";
    SettingsDocument first = new SettingsDocument(null, "shop");
    first.put(key, write(key, "groß, süß", 1));
    String saved = Normalizer.normalize(new String(first.toBytes(), UTF_8), Normalizer.Form.NFD);

    assertThat(read(saved.replaceFirst("\"groß[^\"]*", "\"klein")).edits())
        .containsExactly(new Edit(key, "klein", write(key, "groß, süß", 1)));

    SettingsDocument document = read(saved);
    document.put(key, write(key, "groß, süß", 2));
    SettingsDocument next = new SettingsDocument(document.toBytes(), "shop");
    assertThat(next.writes()).isEqualTo(Map.of(key, write(key, "groß, süß", 2)));
    assertThat(next.edits()).isEmpty();
  }

  private static Setting write(String key, String value, long stamp) {
    return Setting.of(
        new TableEntry(TableName.SETTINGS, key, value, stamp, "shop-1", List.of(), null));
  }

  @Test
  void numbersAndBooleansCountAsTheyAreWritten() throws IOException {
    assertThat(
            read("{'version':1,'settings':{'a':1.50,'b':true,'c':null,'d':-1e3,'e':'',}}").edits())
        .extracting(Edit::value)
        .containsExactly("1.50", "true", "-1e3", "");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          ``                                            | line 1: the file is empty
          ~[]                                           | line 2: the text must begin with {
          {'settings':{}}                               | line 1: "version" is missing
          {~'version':1.5}                              | line 2: "version" must be a whole number
          {'version':99999999999999999999}              | line 1: "version" must be a whole number
          {'version':1,'setings':{}}                    | line 1: "settings" is missing
          {'version':1,~'cluster':'bank'}               | line 2: the file belongs to cluster bank
          {'version':1,~'settings':{~'a':[1]}}          | line 3: "a" must be a string
          {'version':1,~'settings':{'a':1,~'a':2}}      | line 3: "a" is in line 2 too
          {'version':1,~'settings':{'a':1~'b':2}}       | line 3: this is not JSON
          {'version':1,~'settings':{'a':yes~}}          | line 2: this is not JSON
          {'version':1,'settings':{}}~{}                | line 2: there is text after
          {'version':1,'settings':{},~'writes':{'a':1}} | line 2: "a" must be an object
          """)
  void mistakesNameTheirLine(String text, String message) {
    assertThatThrownBy(() -> read(text)).hasMessageStartingWith(message);
  }

  @Test
  void settingOutsideItsSectionIsReported() throws IOException {
    assertThat(read("{'version':1,'settings':{},~'shop.limit':5}").skipped())
        .singleElement()
        .asString()
        .startsWith("line 2");
  }

  @Test
  void cutOrChangedBytesAreRefused() throws IOException {
    String sample = sample().strip();
    for (int length = 0; length < sample.length(); length++) {
      String cut = sample.substring(0, length);
      assertThatThrownBy(() -> read(cut)).isInstanceOf(DamagedFileException.class);
    }
    assertThatThrownBy(() -> read(sample.replace("\"5\"", "\"6\"")))
        .hasMessageContaining("line 12: the write of shop.limit does not match");
    assertThatThrownBy(
            () -> new SettingsDocument(sample.getBytes(StandardCharsets.ISO_8859_1), "shop"))
        .hasMessageContaining("line 6: the text is not UTF-8");
  }

  @Test
  void commentsSurviveEveryChange() throws IOException {
    List<String> gaps =
        List.of("", " ", "\n", " // note, \"}\n", "/* note,\n */", "\n# note /*\n  ");
    Random random = new Random(1);
    for (int round = 0; round < 500; round++) {
      String text =
          Pattern.compile("_")
              .matcher(
                  "_{_\"a\" : 1_,_\"b\":\"//,\"_,_\"c\":{}_" + (round % 2 == 0 ? "" : ",_") + "}_")
              .replaceAll(any -> gaps.get(random.nextInt(gaps.size())));
      JsonText object = new JsonText(text, 1, 0);
      Set<String> expected = new TreeSet<>(object.fields().keySet());
      for (String name : List.of("a", "b", "c", "d")) {
        if (random.nextBoolean()) {
          object.put(name, "2");
          expected.add(name);
        } else if (random.nextBoolean()) {
          object.remove(name);
          expected.remove(name);
        }
      }
      assertThat(new JsonText(object.toString(), 1, 0).fields().keySet())
          .as(text)
          .isEqualTo(expected);
      assertThat(object.toString().split("note", -1))
          .as(text)
          .hasSameSizeAs(text.split("note", -1));
    }
  }

  private static SettingsDocument read(String text) throws IOException {
    return new SettingsDocument(text.replace('\'', '"').replace('~', '\n').getBytes(UTF_8), "shop");
  }
}
