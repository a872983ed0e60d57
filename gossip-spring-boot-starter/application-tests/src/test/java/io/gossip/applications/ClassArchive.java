package io.gossip.applications;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * An archive of the JVM's class data sharing, which saves a quarter to a half of an application's
 * start. Its jars have to come first, so tests that are about the class path do not use it.
 */
record ClassArchive(Path file, ClassPath jars) {

  /**
   * Starts, uses and stops an application, and archives the classes that it has loaded from jars.
   */
  static ClassArchive of(Application application, Consumer<ApplicationProcess> use) {
    try {
      Path folder = Build.newFolder("archive");
      Path list = folder.resolve("classes.txt");
      try (ApplicationProcess training =
          application.withJvmOptions("-XX:DumpLoadedClassList=" + list).start("training")) {
        use.accept(training.awaitStarted());
        training.stop();
      }
      List<Path> jars =
          application.classPath().entries().stream().filter(Files::isRegularFile).toList();
      ClassArchive archive = new ClassArchive(folder.resolve("classes.jsa"), new ClassPath(jars));
      archive.write(list);
      return archive;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the JVM's options for a class path: with the archive if it has all of its jars. */
  List<String> options(ClassPath classPath) {
    if (!classPath.entries().containsAll(jars.entries())) {
      return classPath.options();
    }
    List<Path> reordered =
        Stream.concat(jars.entries().stream(), classPath.entries().stream()).distinct().toList();
    return List.of("-XX:SharedArchiveFile=" + file, "-cp", new ClassPath(reordered).toString());
  }

  private void write(Path list) {
    List<String> command =
        new ArrayList<>(
            List.of(Application.JAVA, "-Xshare:dump", "-XX:SharedClassListFile=" + list));
    command.add("-XX:+AOTClassLinking");
    command.addAll(options(jars));
    try (ApplicationProcess process = ApplicationProcess.start("dump", Ports.free(), command)) {
      assertThat(process.awaitExit()).as(process.output()).isZero();
    }
  }
}
