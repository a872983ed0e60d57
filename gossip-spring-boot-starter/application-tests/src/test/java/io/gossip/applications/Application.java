package io.gossip.applications;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** An application that is compiled and can be started any number of times. */
record Application(String mainClass, Path classes, ClassPath classPath, List<String> jvmOptions) {

  static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();

  private static final Path SOURCES = Build.MODULE.resolve("src/applications/java");

  /** These processes live for seconds, in which an optimizing compiler only costs time. */
  private static final List<String> SHORT_LIVED =
      List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

  Application(String mainClass, Path classes, ClassPath classPath) {
    this(mainClass, classes, classPath, SHORT_LIVED);
  }

  /** Compiles the package of this class in {@code src/applications/java}, and what that uses. */
  static Application compile(String mainClass, Pom pom) {
    return compile(mainClass, SOURCES, pom.classPath());
  }

  /** Compiles such a package for Java 17, as an application that cannot take the starter is. */
  static Application compileForOlderJava(String mainClass, Pom pom) {
    return compile(mainClass, SOURCES, pom.classPath(), "--release", "17");
  }

  /** Compiles the package of this class in a folder of sources, and what that uses. */
  static Application compile(
      String mainClass, Path sources, ClassPath classPath, String... options) {
    Path mainPackage = sources.resolve(mainClass.replace('.', '/')).getParent();
    try (Stream<Path> files = Files.list(mainPackage)) {
      Path classes = Build.newFolder("classes");
      List<String> arguments = new ArrayList<>(List.of("-parameters", "-proc:none"));
      arguments.addAll(List.of("-encoding", "UTF-8", "-sourcepath", sources.toString()));
      arguments.addAll(List.of("-cp", classPath.toString(), "-d", classes.toString()));
      arguments.addAll(List.of(options));
      files.map(Path::toString).filter(file -> file.endsWith(".java")).forEach(arguments::add);
      javac(mainClass, arguments);
      return new Application(mainClass, classes, classPath);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Compiles the text of one source file. */
  static Application compileText(String mainClass, String source, ClassPath classPath)
      throws IOException {
    Path sources = Build.newFolder("sources");
    Path file = sources.resolve(mainClass.replace('.', '/') + ".java");
    Files.createDirectories(file.getParent());
    Files.writeString(file, source);
    return compile(mainClass, sources, classPath);
  }

  Application withJvmOptions(String... more) {
    List<String> options = Stream.concat(jvmOptions.stream(), Stream.of(more)).toList();
    return new Application(mainClass, classes, classPath, options);
  }

  /** Starts a process with free ports, and does not wait for it. */
  ApplicationProcess start(String name, String... arguments) {
    return start(name, Ports.free(), arguments);
  }

  /**
   * Starts a process on loopback, and does not wait for it. Name, addresses and ports are system
   * properties, so that an argument can replace them.
   *
   * @param name the value of {@code spring.application.name}
   */
  ApplicationProcess start(String name, Ports ports, String... arguments) {
    return launch(ClassPath::options, name, ports, arguments);
  }

  /** Starts a process that takes its classes from an archive where it can. */
  ApplicationProcess start(ClassArchive archive, String name, Ports ports, String... arguments) {
    return launch(archive::options, name, ports, arguments);
  }

  private ApplicationProcess launch(
      Function<ClassPath, List<String>> options, String name, Ports ports, String... arguments) {
    List<Path> entries = Stream.concat(Stream.of(classes), classPath.entries().stream()).toList();
    List<String> command = new ArrayList<>();
    command.add(JAVA);
    command.add("-Dspring.application.name=" + name);
    command.add("-Dspring.main.banner-mode=off");
    command.add("-Dserver.address=" + Ports.HOST);
    command.add("-Dserver.port=" + ports.http());
    command.add("-Dgossip.bind.host=" + Ports.HOST);
    command.add("-Dgossip.bind.port=" + ports.gossip());
    Stream.ofNullable(System.getenv("TEST_JVM_OPTION")).forEach(command::add); // see .ci/common
    command.addAll(jvmOptions);
    command.addAll(options.apply(new ClassPath(entries)));
    command.add(mainClass);
    command.addAll(List.of(arguments));
    return ApplicationProcess.start(name, ports, command);
  }

  private static void javac(String mainClass, List<String> arguments) {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(null, output, output, arguments.toArray(String[]::new));
    if (status != 0) {
      throw new AssertionError(
          mainClass + " does not compile:\n" + output.toString(Charset.defaultCharset()));
    }
  }
}
