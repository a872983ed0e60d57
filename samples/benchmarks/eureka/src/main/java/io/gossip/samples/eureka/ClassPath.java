package io.gossip.samples.eureka;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The class path of each application. */
final class ClassPath {

  private ClassPath() {}

  /**
   * Returns the jars next to that of this program, without those that the application would not
   * have.
   */
  static String of(boolean server, boolean starter) {
    List<String> path = new ArrayList<>(List.of(ownJar().toString()));
    try (Stream<Path> jars = Files.list(ownJar().resolveSibling("lib"))) {
      jars.filter(jar -> starter || !isOf(jar, "gossip-core", "gossip-spring"))
          .filter(jar -> server || !isOf(jar, "jersey", "eureka-server", "eureka-core"))
          .forEach(jar -> path.add(jar.toString()));
    } catch (IOException e) {
      throw new IllegalStateException("start this program with java -jar target/eureka.jar", e);
    }
    return String.join(File.pathSeparator, path);
  }

  /** Returns the classes and jars of the application with Spring Boot 3.5. */
  static String ofReviews() {
    Path built = ownJar().resolveSibling("../reviews/target").normalize();
    if (!Files.isDirectory(built.resolve("dependency"))) {
      throw new IllegalStateException("first run mvn -f samples/benchmarks/eureka/reviews package");
    }
    return built.resolve("classes")
        + File.pathSeparator
        + built.resolve("dependency")
        + File.separator
        + "*";
  }

  private static Path ownJar() {
    try {
      return Path.of(ClassPath.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }

  private static boolean isOf(Path jar, String... names) {
    return Stream.of(names).anyMatch(jar.getFileName().toString()::contains);
  }
}
