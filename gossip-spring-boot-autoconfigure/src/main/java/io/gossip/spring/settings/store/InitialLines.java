package io.gossip.spring.settings.store;

import io.gossip.Settings;
import io.gossip.membership.OneLine;
import io.gossip.setting.Setting;
import io.gossip.spring.settings.store.SettingsDocument.Edit;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * The lines of a file without {@code writes}, which only fill keys that the cluster has never
 * written. Filling twice does no harm, so the file need not be writable. Not thread-safe.
 */
final class InitialLines {

  private static final int MAX_NAMED = 20;
  private static final Logger log = LoggerFactory.getLogger(InitialLines.class);

  private final Path path;
  private final Settings table;
  private final Consumer<Map<String, String>> filler;
  private final Set<Edit> settled = new HashSet<>();

  /** Only kept while some of its lines are not settled. */
  private @Nullable SettingsDocument document;

  private @Nullable List<Setting> triedWith;
  private List<String> problems = List.of();

  InitialLines(Path path, Settings table, Consumer<Map<String, String>> filler) {
    this.path = path;
    this.table = table;
    this.filler = filler;
  }

  /** Takes the present content of the file. */
  void read(SettingsDocument present) {
    List<Edit> lines = present.initialLines();
    settled.retainAll(Set.copyOf(lines));
    document = lines.isEmpty() ? null : present;
    triedWith = null;
    problems = List.of();
  }

  /** Fills what can be filled, and returns {@code false} if a line has to be tried again. */
  boolean fill() {
    SettingsDocument present = document;
    if (present == null || table.entries().equals(triedWith)) {
      return true;
    }
    passOverWritten(open(present));
    EditWriter attempt = new EditWriter(present, this::write);
    attempt.write(open(present));
    problems = attempt.problems();
    triedWith = attempt.mustRepeat() ? null : table.entries();
    document = problems.isEmpty() ? null : present;
    return !attempt.mustRepeat();
  }

  /** Returns the lines whose keys the cluster has, from these lines or from elsewhere. */
  Set<Edit> settled() {
    return settled;
  }

  List<String> problems() {
    return problems;
  }

  private List<Edit> open(SettingsDocument present) {
    return present.initialLines().stream().filter(line -> !settled.contains(line)).toList();
  }

  private void passOverWritten(List<Edit> lines) {
    Set<ConfigurationPropertyName> written =
        table.entries().stream()
            .map(entry -> SettingsDocument.property(entry.key()))
            .collect(Collectors.toSet());
    List<Edit> late =
        lines.stream()
            .filter(line -> written.contains(SettingsDocument.property(line.key())))
            .toList();
    settled.addAll(late);
    Map<String, String> values = table.values();
    List<String> unused =
        late.stream()
            .filter(line -> !Objects.equals(line.value(), values.get(line.key())))
            .map(line -> OneLine.of(line.key()))
            .toList();
    if (!unused.isEmpty()) {
      log.info(
          "Settings file {}: {} initial value(s) are not used, because the cluster has written"
              + " their keys, such as {}. To change them, set them at a running member",
          path,
          unused.size(),
          unused.stream().limit(MAX_NAMED).toList());
    }
  }

  private void write(List<Edit> lines) {
    Map<String, String> values = new LinkedHashMap<>();
    lines.forEach(line -> values.put(line.key(), Objects.requireNonNull(line.value())));
    filler.accept(values);
    settled.addAll(lines);
    log.info("Settings file {}: {} initial value(s) given to the cluster", path, lines.size());
  }
}
