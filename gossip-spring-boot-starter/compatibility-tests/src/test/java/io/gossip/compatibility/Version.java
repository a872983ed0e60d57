package io.gossip.compatibility;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.GossipNode;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.test.TestCluster;
import java.io.File;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A version of the library: its jars, and the class path of an application that has them. All other
 * jars are the same for both versions.
 */
enum Version {
  /** The commit that {@code .ci/compatibility} names. */
  RELEASED,
  /** The version that this build has created. */
  PRESENT;

  /** System property: the folder in which {@code .ci/compatibility} has put the released jars. */
  private static final String FOLDER = "compatibility.released";

  /** Skips the calling test where there are no released jars, and says why. */
  static void assumeReleased() {
    assumeTrue(
        System.getProperty(FOLDER) != null,
        "no released jars to compare with: run .ci/compatibility, which builds them");
  }

  /** Returns the jars of the library. */
  List<Path> jars() {
    List<Path> jars = new ArrayList<>(applicationJars());
    jars.add(jar("gossip-spring-boot-starter-test", TestCluster.class));
    return jars;
  }

  /** The class path of these tests with all jars of this version. */
  List<Path> classPath() {
    return besideOthers(jars());
  }

  /** The command that runs a program with this version's jars. */
  List<String> java(Class<?> program, String... options) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of(options));
    command.add("-cp");
    command.add(
        besideOthers(applicationJars()).stream()
            .map(Path::toString)
            .collect(Collectors.joining(File.pathSeparator)));
    command.add(program.getName());
    return command;
  }

  /** A loader that sees this version's classes and not those of the running test. */
  URLClassLoader loader() {
    URL[] urls = classPath().stream().map(Version::url).toArray(URL[]::new);
    return new URLClassLoader(urls, ClassLoader.getPlatformClassLoader());
  }

  /** Returns the jars without the test support, which would change how an application runs. */
  private List<Path> applicationJars() {
    return List.of(
        jar("gossip-core", GossipNode.class),
        jar("gossip-spring-boot-autoconfigure", GossipProperties.class));
  }

  private static List<Path> besideOthers(List<Path> own) {
    List<Path> present = PRESENT.jars();
    Stream<Path> others =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(Path::of)
            .filter(entry -> !present.contains(entry));
    return Stream.concat(own.stream(), others).toList();
  }

  private Path jar(String artifact, Class<?> inside) {
    return this == PRESENT ? jarOf(inside) : released(artifact + ".jar");
  }

  private static URL url(Path entry) {
    try {
      return entry.toUri().toURL();
    } catch (MalformedURLException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path released(String jar) {
    Path path = Path.of(System.getProperty(FOLDER, ""), jar);
    if (!Files.isRegularFile(path)) {
      throw new IllegalStateException(
          "-D" + FOLDER + " must name a folder with " + jar + ", but there is no " + path);
    }
    return path;
  }

  private static Path jarOf(Class<?> type) {
    try {
      Path path = Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
      if (Files.isDirectory(path)) {
        throw new IllegalStateException(
            "jars are compared, but there are only classes in " + path + ": run mvn verify");
      }
      return path;
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }
}
