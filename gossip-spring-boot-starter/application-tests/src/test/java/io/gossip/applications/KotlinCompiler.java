package io.gossip.applications;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Kotlin's compiler, in the version that Spring Boot manages. */
final class KotlinCompiler {

  private static final Path SOURCES = Build.MODULE.resolve("src/applications/kotlin");

  private KotlinCompiler() {}

  /** Compiles all of {@code src/applications/kotlin}. */
  static Application compile(String mainClass, Pom pom) throws IOException {
    Path classes = Build.newFolder("classes");
    ClassPath classPath = pom.classPath();
    ClassPath compiler = Pom.of("org.jetbrains.kotlin:kotlin-compiler-embeddable").classPath();
    List<String> arguments = new ArrayList<>(List.of("-no-stdlib", "-no-reflect"));
    arguments.addAll(List.of("-java-parameters", "-jvm-target", "25"));
    arguments.addAll(List.of("-cp", classPath.toString(), "-d", classes.toString()));
    arguments.add(SOURCES.toString());
    Application kotlinc =
        new Application("org.jetbrains.kotlin.cli.jvm.K2JVMCompiler", classes, compiler);
    try (ApplicationProcess process =
        kotlinc.withJvmOptions("-Xmx1g").start("kotlinc", arguments.toArray(String[]::new))) {
      assertThat(process.awaitExit()).as("exit status after\n%s", process.output()).isZero();
    }
    return new Application(mainClass, classes, classPath);
  }
}
