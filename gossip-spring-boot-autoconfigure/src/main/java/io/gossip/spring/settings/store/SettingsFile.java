package io.gossip.spring.settings.store;

import io.gossip.setting.Setting;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.gossip.spring.support.file.SharedFile;
import java.io.IOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/** The file that {@code gossip.settings.file} names, with what it held at the start. Immutable. */
public final class SettingsFile {

  private static final String PROPERTY = "gossip.settings.file";

  final SharedFile file;
  final String cluster;
  private final List<Setting> writes;
  private final Map<String, @Nullable String> edits = new LinkedHashMap<>();

  /**
   * Reads the file, which need not exist.
   *
   * @throws InvalidGossipPropertyException if it cannot be read, or is damaged
   */
  public SettingsFile(String path, String cluster) {
    if (!ClassUtils.isPresent(
        "tools.jackson.core.JsonParser", SettingsFile.class.getClassLoader())) {
      throw new InvalidGossipPropertyException(
          PROPERTY, path, "needs the library tools.jackson.core:jackson-core");
    }
    this.file = new SharedFile(SharedFile.parse(PROPERTY, path), FileLimits.MAX_BYTES);
    this.cluster = cluster;
    try {
      SettingsDocument document = new SettingsDocument(FileLimits.read(file), cluster);
      writes = List.copyOf(document.writes().values());
      document.edits().stream()
          .filter(edit -> document.otherSpelling(edit.key()) == null)
          .forEach(edit -> edits.put(edit.key(), edit.value()));
      if (!edits.isEmpty() && !canRecordEdits()) {
        edits.keySet().removeIf(key -> !document.isInitial(key));
      }
    } catch (IOException e) {
      InvalidGossipPropertyException invalid =
          new InvalidGossipPropertyException(
              PROPERTY,
              path,
              "must name a valid settings file ("
                  + describe(e)
                  + "; the file is unchanged: correct it, or move it away to start without it)");
      invalid.initCause(e);
      throw invalid;
    }
  }

  /** Returns the writes that members have recorded. */
  public List<Setting> writes() {
    return writes;
  }

  /**
   * Returns the changes by hand; {@code null} for a removed key. Of a file that cannot be written,
   * it returns only the initial values.
   */
  public Map<String, @Nullable String> edits() {
    return Collections.unmodifiableMap(edits);
  }

  private boolean canRecordEdits() {
    try {
      file.locked(() -> {
        byte[] content = file.read();
        if (content != null) {
          file.replace(content, content);
        }
      });
      return true;
    } catch (IOException e) {
      return false; // FileSync reports it
    }
  }

  private static String describe(Exception failure) {
    return failure instanceof DamagedFileException
        ? String.valueOf(failure.getMessage())
        : failure.toString();
  }
}
