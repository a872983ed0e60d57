package io.gossip.applications;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.repository.WorkspaceReader;
import org.eclipse.aether.repository.WorkspaceRepository;
import org.jspecify.annotations.Nullable;

/**
 * What Maven's resolver finds before it asks a repository: the modules of this build, and the poms
 * of applications. So a jar that an earlier build has installed is never tested.
 */
final class Workspace implements WorkspaceReader {

  private static final Map<String, String> MODULE_FOLDERS =
      Map.of(
          "gossip-parent", "",
          "gossip-core", "gossip-core",
          "gossip-spring-boot-autoconfigure", "gossip-spring-boot-autoconfigure",
          "gossip-spring-boot-starter", "gossip-spring-boot-starter",
          "gossip-spring-boot-starter-test", "gossip-spring-boot-starter/test");

  private final WorkspaceRepository repository = new WorkspaceRepository();
  private final Map<String, Path> applications = new ConcurrentHashMap<>();

  /** Returns new coordinates, under which the resolver finds this pom. */
  Artifact add(Path pom) {
    Artifact artifact = new DefaultArtifact("example:application:pom:" + applications.size());
    applications.put(artifact.toString(), pom);
    return artifact;
  }

  @Override
  public WorkspaceRepository getRepository() {
    return repository;
  }

  @Override
  public @Nullable File findArtifact(Artifact artifact) {
    Path found =
        isOfThisBuild(artifact) ? builtFile(artifact) : applications.get(artifact.toString());
    return found == null ? null : found.toFile();
  }

  @Override
  public List<String> findVersions(Artifact artifact) {
    return isOfThisBuild(artifact) ? List.of(Build.VERSION) : List.of();
  }

  private static boolean isOfThisBuild(Artifact artifact) {
    return artifact.getGroupId().equals("io.gossip");
  }

  private static Path builtFile(Artifact artifact) {
    String folder = MODULE_FOLDERS.get(artifact.getArtifactId());
    if (folder == null || !artifact.getBaseVersion().equals(Build.VERSION)) {
      throw new IllegalArgumentException("this build does not create " + artifact);
    }
    Path module = Build.ROOT.resolve(folder);
    if (artifact.getExtension().equals("pom")) {
      return module.resolve("pom.xml");
    }
    Path jar =
        module.resolve("target/%s-%s.jar".formatted(artifact.getArtifactId(), Build.VERSION));
    Path classes = module.resolve("target/classes");
    return Files.exists(jar) && !hasNewerFile(classes, jar) ? jar : classes;
  }

  private static boolean hasNewerFile(Path folder, Path than) {
    long packaged = than.toFile().lastModified();
    try (Stream<Path> files = Files.walk(folder)) {
      return files.anyMatch(file -> file.toFile().lastModified() > packaged);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
