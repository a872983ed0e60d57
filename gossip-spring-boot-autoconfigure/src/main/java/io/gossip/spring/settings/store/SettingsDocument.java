package io.gossip.spring.settings.store;

import io.gossip.setting.Setting;
import io.gossip.wire.TableEntry;
import io.gossip.wire.Utf8;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import tools.jackson.core.JsonToken;

/**
 * The content of a settings file, as docs/add-ons/SETTINGS.md specifies it. People edit {@code
 * settings}, and members record in {@code writes} what the cluster holds. So an edit is a
 * difference between the two, and any process can find it at any time.
 */
final class SettingsDocument {

  /**
   * A change by hand.
   *
   * @param value {@code null} if the key was removed
   * @param before the write that the file has for this key
   */
  record Edit(String key, @Nullable String value, @Nullable Setting before) {
    /** Returns the bytes of key and value in UTF-8. */
    int size() {
      return Utf8.length(key) + (value == null ? 0 : Utf8.length(value));
    }
  }

  private static final int VERSION = 1;
  private static final String SETTINGS = "settings";
  private static final String WRITES = "writes";

  /**
   * Keeps a refused line an initial value when the file gets {@code writes}. It is a comment,
   * because earlier versions report unknown fields.
   */
  private static final String INITIAL = "/* initial */";

  @SuppressWarnings("InlineFormatString") // a whole document
  private static final String EMPTY =
      """
      // The settings of a gossip cluster. Edit "settings"; the members maintain "writes".
      {
        "version": %s,
        "cluster": %s,
        "settings": {},
        "writes": {}
      }
      """;

  private final String cluster;
  private final FileText source;
  private final JsonText root;
  private final boolean isLater;
  private final JsonText settingsText;
  private final JsonText writesText;
  private final Map<String, String> values = new LinkedHashMap<>();
  private final Map<String, Setting> writes = new LinkedHashMap<>();
  private final Map<ConfigurationPropertyName, List<String>> spellings = new HashMap<>();

  /** The keys of the writes as the file spells them, which may differ in the form of accents. */
  private final Map<String, String> savedKeys = new HashMap<>();

  private final Set<String> unknownKeys = new HashSet<>();
  private final List<String> skipped = new ArrayList<>();
  private final FileLimits limits = new FileLimits();
  private boolean isWritable = true;

  /** Reads a file, or begins one if there are no bytes. */
  SettingsDocument(byte @Nullable [] bytes, String cluster) throws DamagedFileException {
    this.cluster = cluster;
    source =
        bytes == null
            ? new FileText(
                String.format(Locale.ROOT, EMPTY, VERSION, JsonText.quote(cluster)), "\n")
            : FileText.of(bytes);
    root = new JsonText(source.text(), 1, 0);
    isLater = positive(root, "version") > VERSION;
    JsonText.Field named = root.fields().get("cluster");
    if (named != null && !named.text().equals(cluster)) {
      throw new DamagedFileException(
          named.line(),
          "the file belongs to cluster "
              + named.text()
              + ", but gossip.cluster-name is "
              + cluster
              + ": give each cluster its own file");
    }
    root.fields()
        .forEach((name, field) -> {
          if (!isLater && !List.of("version", "cluster", SETTINGS, WRITES).contains(name)) {
            skipped.add(
                "line "
                    + field.line()
                    + ": "
                    + JsonText.quote(name)
                    + " has no effect here: move it into "
                    + JsonText.quote(SETTINGS));
          }
        });
    settingsText = section(SETTINGS);
    writesText =
        isLater || root.fields().containsKey(WRITES) ? section(WRITES) : new JsonText("{}", 1, 1);
    FileLimits.checkNewLines(settingsText, writesText);
    Set<String> keys = new LinkedHashSet<>(settingsText.fields().keySet());
    keys.addAll(writesText.fields().keySet());
    for (String key : keys) {
      try {
        readKey(key);
      } catch (DamagedFileException e) {
        skip(e);
        unknownKeys.add(key);
      }
    }
  }

  Map<String, Setting> writes() {
    return writes;
  }

  /** Returns a sentence for each part that is not understood. */
  List<String> skipped() {
    return skipped;
  }

  List<Edit> edits() {
    Set<String> keys = new LinkedHashSet<>(values.keySet());
    keys.addAll(writes.keySet());
    List<Edit> edits = new ArrayList<>();
    for (String key : keys) {
      Setting write = writes.get(key);
      if (isWritable && !Objects.equals(values.get(key), write == null ? null : write.value())) {
        edits.add(new Edit(key, values.get(key), write));
      }
    }
    return edits;
  }

  /** Returns the edits that may only fill a key. */
  List<Edit> initialLines() {
    return edits().stream().filter(edit -> isInitial(edit.key())).toList();
  }

  boolean isInitial(String key) {
    return !writes.containsKey(key)
        && (!root.fields().containsKey(WRITES) || settingsText.hasMark(key, INITIAL));
  }

  /** Returns a name that is equal for all spellings of a key. */
  static ConfigurationPropertyName property(String key) {
    return ConfigurationPropertyName.adapt(key, '.');
  }

  /** Returns the key of another line that means the same property. */
  @Nullable String otherSpelling(String key) {
    return spellings.getOrDefault(property(key), List.of()).stream()
        .filter(other -> !other.equals(key))
        .findFirst()
        .orElse(null);
  }

  /** Returns a problem with the line of its key. */
  String at(String key, String problem) {
    return "line " + line(key) + ": " + problem;
  }

  int line(String key) {
    String saved = savedKeys.getOrDefault(key, key);
    JsonText.Field field =
        settingsText.fields().getOrDefault(saved, writesText.fields().get(saved));
    return field == null ? 1 : field.line();
  }

  /**
   * Records the write of a key and shows its value, or forgets the key. Returns whether anything
   * has changed.
   */
  boolean put(String key, @Nullable Setting write) {
    if (!isWritable || unknownKeys.contains(key)) {
      return false;
    }
    String value = write == null ? null : write.value();
    boolean isNewValue = !Objects.equals(value, values.get(key));
    boolean isNewWrite = !Objects.equals(write, writes.get(key));
    String saved = savedKeys.getOrDefault(key, key);
    if (isNewWrite && !saved.equals(key)) { // so that the record has one form of accents
      settingsText.remove(saved);
      writesText.remove(saved);
      savedKeys.remove(key);
      saved = key;
      isNewValue = true;
    }
    settingsText.removeMark(saved, INITIAL);
    if (value == null) {
      values.remove(key);
      settingsText.remove(saved);
    } else if (isNewValue || (isNewWrite && !isPlain(value))) {
      values.put(key, value);
      settingsText.put(saved, JsonText.quote(value));
    }
    if (write == null) {
      writes.remove(key);
      writesText.remove(saved);
    } else if (isNewWrite) {
      writes.put(key, write);
      writesText.put(
          saved,
          String.format(
              Locale.ROOT,
              "{\"value\": %s, \"stamp\": %s, \"writer\": %s, \"proof\": %s}",
              JsonText.quote(value),
              write.stamp(),
              JsonText.quote(write.writer()),
              JsonText.quote(write.proof())));
    }
    return isNewValue || isNewWrite;
  }

  byte[] toBytes() {
    initialLines().forEach(line -> settingsText.addMark(line.key(), INITIAL));
    root.put("cluster", JsonText.quote(cluster));
    root.put(SETTINGS, settingsText.toString());
    root.put(WRITES, writesText.toString());
    return root.toString().replace("\n", source.lineEnd()).getBytes(StandardCharsets.UTF_8);
  }

  /** Returns whether an editor cannot have saved a text in another form. */
  private static boolean isPlain(String text) {
    return Normalizer.isNormalized(text, Normalizer.Form.NFC)
        && Normalizer.isNormalized(text, Normalizer.Form.NFD);
  }

  private JsonText section(String name) throws DamagedFileException {
    JsonText.Field field;
    try {
      field = root.required(name, "an object", JsonToken.START_OBJECT);
    } catch (DamagedFileException e) {
      skip(e);
      isWritable = false;
      return new JsonText("{}", 1, 1);
    }
    return new JsonText(field.text(), field.line(), 1);
  }

  private void skip(DamagedFileException reason) throws DamagedFileException {
    if (!isLater) {
      throw reason;
    }
    skipped.add("a part of a later version is kept but not used (" + reason.getMessage() + ")");
  }

  private void readKey(String saved) throws DamagedFileException {
    JsonText.Field value = settingsText.fields().get(saved);
    if (value != null && value.type().isStructStart()) {
      throw new DamagedFileException(
          value.line(),
          JsonText.quote(saved)
              + " must be a string, a number, true or false: write names with dots, and a list as"
              + " \"a,b\"");
    }
    String key = saved;
    String text = value == null ? null : value.text();
    if (writesText.fields().containsKey(saved)) {
      Setting asSaved = readWrite(saved);
      Setting write = proven(asSaved);
      key = write.key();
      writes.put(key, write);
      savedKeys.put(key, saved);
      text = Objects.equals(text, asSaved.value()) ? write.value() : text;
    }
    if (value != null && value.type() != JsonToken.VALUE_NULL && text != null) {
      values.put(key, text);
      spellings.computeIfAbsent(property(key), name -> new ArrayList<>()).add(key);
    }
  }

  private Setting readWrite(String key) throws DamagedFileException {
    JsonText.Field field = writesText.required(key, "an object", JsonToken.START_OBJECT);
    JsonText parts = new JsonText(field.text(), field.line(), 2);
    JsonText.Field value =
        parts.required("value", "a string or null", JsonToken.VALUE_STRING, JsonToken.VALUE_NULL);
    return new Setting(
        key,
        value.type() == JsonToken.VALUE_NULL ? null : value.text(),
        positive(parts, "stamp"),
        parts.required("writer", "a string", JsonToken.VALUE_STRING).text(),
        parts.required("proof", "a string", JsonToken.VALUE_STRING).text());
  }

  /** Returns the write that matches the proof. An editor may have saved accents in another form. */
  private Setting proven(Setting saved) throws DamagedFileException {
    int line = Objects.requireNonNull(writesText.fields().get(saved.key())).line();
    List<UnaryOperator<String>> forms =
        List.of(
            UnaryOperator.identity(),
            text -> Normalizer.normalize(text, Normalizer.Form.NFC),
            text -> Normalizer.normalize(text, Normalizer.Form.NFD));
    for (UnaryOperator<String> form : forms) {
      String value = saved.value();
      Setting write =
          new Setting(
              form.apply(saved.key()),
              value == null ? null : form.apply(value),
              saved.stamp(),
              form.apply(saved.writer()),
              saved.proof());
      TableEntry entry = write.toEntry().orElse(null);
      if (entry != null) {
        limits.count(entry, line);
        return write;
      }
    }
    throw new DamagedFileException(
        line,
        "the write of "
            + saved.key()
            + " does not match its proof: remove it from \"writes\", and edit only \"settings\"");
  }

  private static long positive(JsonText object, String name) throws DamagedFileException {
    String what = "a whole number from 1";
    JsonText.Field field =
        object.required(
            name,
            what,
            JsonToken.VALUE_NUMBER_INT,
            JsonToken.VALUE_NUMBER_FLOAT,
            JsonToken.VALUE_STRING);
    try {
      long number = new BigDecimal(field.text()).longValueExact();
      if (number > 0) {
        return number;
      }
    } catch (NumberFormatException | ArithmeticException e) {
      // The same advice helps.
    }
    throw new DamagedFileException(field.line(), JsonText.quote(name) + " must be " + what);
  }
}
