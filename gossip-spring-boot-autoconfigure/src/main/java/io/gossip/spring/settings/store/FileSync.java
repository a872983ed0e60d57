package io.gossip.spring.settings.store;

import io.gossip.Settings;
import io.gossip.membership.OneLine;
import io.gossip.setting.Setting;
import io.gossip.setting.SettingRefusedException;
import io.gossip.spring.settings.store.SettingsDocument.Edit;
import io.gossip.spring.support.file.SharedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a file and the settings of a node equal: the newer write of each key wins, and edits become
 * writes. Thread-safe.
 */
public final class FileSync {

  private static final int MAX_PROBLEMS = 20;
  private static final Logger log = LoggerFactory.getLogger(FileSync.class);

  private final SharedFile file;
  private final String cluster;
  private final Settings table;
  private final Consumer<Map<String, @Nullable String>> writer;
  private final InitialLines initial;

  /** Edits that were written to the cluster, but that the file still shows as edits. */
  private final Set<Edit> taken = new HashSet<>();

  private Set<Setting> refused = Set.of();
  private byte @Nullable [] content;
  private @Nullable List<Setting> synced;
  private volatile Map<String, Setting> stored = Map.of();
  private volatile List<String> problems = List.of();
  private volatile boolean isStoring;

  /** Like the other constructor, but only the node checks initial values. */
  public FileSync(
      SettingsFile file, Settings table, Consumer<Map<String, @Nullable String>> writer) {
    this(file, table, writer, table::fill);
  }

  /**
   * Gives the node what the file held at the start.
   *
   * @param writer checks edits and writes them, or throws {@link SettingRefusedException}
   * @param filler does the same for initial values, with {@link Settings#fill}
   */
  public FileSync(
      SettingsFile file,
      Settings table,
      Consumer<Map<String, @Nullable String>> writer,
      Consumer<Map<String, String>> filler) {
    this.file = file.file;
    this.cluster = file.cluster;
    this.table = table;
    this.writer = writer;
    this.initial = new InitialLines(file.file.path(), table, filler);
    table.restore(file.writes());
  }

  /** Does what is needed now. A failure becomes a problem, and the next call tries again. */
  public synchronized void sync() {
    List<String> found = new ArrayList<>();
    try {
      if (!Arrays.equals(content, FileLimits.read(file))) {
        load(); // also if there is no right to take the lock
      } else if (table.entries().equals(synced)) {
        return;
      }
      initial.fill();
      file.locked(() -> merge(found));
      isStoring = true;
    } catch (DamagedFileException e) {
      synced = null;
      isStoring = false;
      found.add(
          e.getMessage() + ". Nothing is read or stored until the file is corrected or removed");
    } catch (IOException | RuntimeException e) {
      synced = null;
      isStoring = false;
      found.add(
          0,
          "cannot store settings or take edits, and tries again each second: "
              + e
              + ". Check the space and the rights of the file and its directory");
    }
    found.addAll(initial.problems());
    List<String> shown = found.stream().limit(MAX_PROBLEMS).toList();
    shown.stream()
        .filter(problem -> !problems.contains(problem))
        .forEach(problem -> log.warn("Settings file {}: {}", path(), OneLine.of(problem)));
    if (shown.isEmpty() && !problems.isEmpty()) {
      log.info("Settings file {} has no problems any more", path());
    }
    problems = shown;
  }

  /** Returns whether this write, or a newer one of its key, is on the disk. */
  public boolean holds(Setting write) {
    Setting held = stored.get(write.key());
    return held != null && (held.equals(write) || held.winsAgainst(write));
  }

  /** Returns whether the last attempt to write the file has worked. */
  public boolean isStoring() {
    return isStoring;
  }

  /** Returns what is wrong at present, with the remedy. */
  public List<String> problems() {
    return problems;
  }

  /** Returns where the file is. */
  public Path path() {
    return file.path();
  }

  private SettingsDocument load() throws IOException {
    synced = null;
    byte[] bytes = FileLimits.read(file);
    SettingsDocument document = new SettingsDocument(bytes, cluster);
    if (!Arrays.equals(content, bytes)) {
      refused = Set.copyOf(table.restore(document.writes().values()));
      initial.read(document);
      content = bytes;
    }
    return document;
  }

  private void merge(List<String> found) throws IOException {
    SettingsDocument document = load();
    found.addAll(document.skipped());
    boolean isComplete = initial.fill();
    List<Edit> edits = document.edits();
    taken.addAll(initial.settled());
    taken.retainAll(Set.copyOf(edits));
    // An edit that the file cannot record would be written again at each start.
    if (!taken.containsAll(edits) && !file.replace(content, Objects.requireNonNull(content))) {
      return;
    }
    isComplete &= take(document, edits, found);
    List<Setting> entries = table.entries();
    if (record(document, edits, entries, found) || content == null) {
      byte[] bytes = document.toBytes();
      if (!file.replace(content, bytes)) {
        return;
      }
      content = bytes;
      isComplete &= found.isEmpty(); // lines have moved, and refused edits may be replaced
      initial.read(initial.problems().isEmpty() ? document : new SettingsDocument(bytes, cluster));
      isComplete &= initial.fill();
    }
    taken.clear();
    document.writes().values().removeAll(refused);
    stored = document.writes();
    synced = isComplete ? entries : null;
  }

  /** Returns {@code false} if an edit has to be tried again. */
  private boolean take(SettingsDocument document, List<Edit> edits, List<String> found) {
    Map<String, String> values = table.values();
    List<Edit> open = new ArrayList<>();
    for (Edit edit : edits) {
      if (taken.contains(edit) || Objects.equals(edit.value(), values.get(edit.key()))) {
        taken.add(edit);
      } else if (!document.isInitial(edit.key())) {
        open.add(edit);
      }
    }
    EditWriter attempt = new EditWriter(document, this::write);
    attempt.write(open);
    found.addAll(attempt.problems());
    return !attempt.mustRepeat();
  }

  private void write(List<Edit> edits) {
    Map<String, @Nullable String> changes = new LinkedHashMap<>();
    edits.forEach(edit -> changes.put(edit.key(), edit.value()));
    writer.accept(changes);
    taken.addAll(edits);
    log.info("Settings file {}: {} edited key(s) written to the cluster", path(), edits.size());
  }

  /** Puts the entries into the document, and returns whether that has changed it. */
  private boolean record(
      SettingsDocument document, List<Edit> edits, List<Setting> entries, List<String> found) {
    Map<String, Edit> edited = edits.stream().collect(Collectors.toMap(Edit::key, edit -> edit));
    Map<String, Setting> held =
        entries.stream().collect(Collectors.toMap(Setting::key, entry -> entry));
    Set<String> keys = new TreeSet<>(held.keySet());
    keys.addAll(document.writes().keySet());
    keys.addAll(edited.keySet());
    boolean hasChanged = false;
    for (String key : keys) {
      Setting old = document.writes().get(key);
      Setting now = held.get(key);
      Edit edit = edited.get(key);
      if (edit != null && taken.contains(edit)) {
        hasChanged |= document.put(key, now);
      } else if (old != null && refused.contains(old) && (now == null || old.winsAgainst(now))) {
        if (old.value() != null) {
          found.add(
              document.at(
                  key,
                  key + " is not signed by gossip.settings.authority: set it again, or remove it"));
        }
      } else if (!Objects.equals(old, now)) {
        hasChanged |= document.put(key, now);
      }
    }
    return hasChanged;
  }
}
