package io.gossip.spring.support.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SharedFileTest {

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void linksAndPermissionsStayAndWhatACrashLeftGoes(@TempDir Path folder) throws IOException {
    Path real = folder.resolve("new/real");
    Path link = Files.createSymbolicLink(folder.resolve("link"), Path.of("new/real"));
    append(link);
    Files.setPosixFilePermissions(real, PosixFilePermissions.fromString("rw-r-----"));
    Path half = Files.writeString(folder.resolve("new/real.tmp"), "half");
    append(link);
    assertThat(link).isSymbolicLink().hasContent("xx");
    assertThat(half).doesNotExist();
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(real)))
        .isEqualTo("rw-r-----");
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void newFileCanBeReadOnlyByItsOwner(@TempDir Path folder) throws IOException {
    Path path = folder.resolve("file");
    append(path);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
        .isEqualTo("rw-------");
  }

  @Test
  void writersTakeTurns(@TempDir Path folder) {
    Path path = folder.resolve("file");
    IntStream.range(0, 20).parallel().forEach(i -> append(path));
    assertThat(path).hasSize(20);
  }

  @Test
  void changeByAnEditorIsNotOverwritten(@TempDir Path folder) throws IOException {
    SharedFile file = new SharedFile(Files.writeString(folder.resolve("file"), "edited"), 100);
    file.locked(() -> assertThat(file.replace(new byte[1], new byte[2])).isFalse());
    assertThat(file.path()).hasContent("edited");
  }

  @Test
  void directoriesAndHugeFilesAreNotRead(@TempDir Path folder) throws IOException {
    assertThatThrownBy(new SharedFile(folder, 3)::read).hasMessageContaining("not a regular file");
    assertThatThrownBy(new SharedFile(Files.writeString(folder.resolve("file"), "four"), 3)::read)
        .hasMessageContaining("more than 3 bytes");
  }

  private static void append(Path path) {
    SharedFile file = new SharedFile(path, 100);
    try {
      file.locked(() -> {
        byte[] old = file.read();
        file.replace(old, "x".repeat(old == null ? 1 : old.length + 1).getBytes(UTF_8));
      });
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void pathMayBeWrittenAsSpringWritesAFile(@TempDir Path folder) {
    assertThat(SharedFile.parse("key", "file:" + folder)).isEqualTo(folder);
    assertThat(SharedFile.parse("key", "file://" + folder)).isEqualTo(folder);
    assertThat(SharedFile.parse("key", "file:data/list")).isEqualTo(Path.of("data/list"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"classpath:flags.json", "optional:file:flags.json", "~/flags.json"})
  void otherPrefixesAreNoPartOfAName(String path) {
    assertThatThrownBy(() -> SharedFile.parse("key", path)).hasMessageContaining("can be written");
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void fileThatAnEarlierReleaseHasNamedWithThePrefixStillOpens() throws IOException {
    Path stored = Files.createTempFile(Path.of(""), "file:", ".json");
    try {
      assertThat(SharedFile.parse("key", stored.toString())).isEqualTo(stored);
    } finally {
      Files.delete(stored);
    }
  }
}
