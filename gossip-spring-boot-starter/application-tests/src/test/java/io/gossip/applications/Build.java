package io.gossip.applications;

import eu.maveniverse.maven.mima.context.ContextOverrides;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The Maven build that runs these tests, as this module's pom describes it to them. */
final class Build {

  /** The folder of this module, in which Maven runs its tests. */
  static final Path MODULE = Path.of("").toAbsolutePath();

  /** The folder of the parent pom. */
  static final Path ROOT = MODULE.resolve("../..").normalize();

  static final String VERSION = required("build.version");
  static final String SPRING_BOOT = required("build.spring-boot");
  static final String SPRING_CLOUD = required("build.spring-cloud");

  private Build() {}

  /** Returns the settings of this build: its mirrors, proxies and local repository. */
  static ContextOverrides settings() {
    ContextOverrides.Builder settings =
        ContextOverrides.create()
            .withUserSettings(true)
            .offline("offline=true".equals(System.getProperty("build.network")));
    existing("build.settings").ifPresent(settings::withUserSettingsXmlOverride);
    existing("build.global-settings").ifPresent(settings::withGlobalSettingsXmlOverride);
    existing("build.repository").ifPresent(settings::withLocalRepositoryOverride);
    return settings.build();
  }

  /** Creates a folder below {@code target/applications}, which stays after the test. */
  static Path newFolder(String name) throws IOException {
    Path parent = Files.createDirectories(MODULE.resolve("target/applications"));
    return Files.createTempDirectory(parent, name.replaceAll("[^\\w.-]", "_") + "-");
  }

  /** Tells whether a jar, or a folder of classes, comes from this build. */
  static boolean created(Path entry) {
    return entry.startsWith(ROOT)
        && entry.getParent() != null
        && entry.getParent().endsWith("target");
  }

  private static Optional<Path> existing(String property) {
    return Optional.ofNullable(System.getProperty(property)).map(Path::of).filter(Files::exists);
  }

  private static String required(String property) {
    String value = System.getProperty(property);
    if (value == null) {
      throw new IllegalStateException("-D" + property + " is not set: run these tests with Maven");
    }
    return value;
  }
}
