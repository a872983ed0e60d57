package io.gossip.applications;

import static java.util.stream.Collectors.joining;

import eu.maveniverse.maven.mima.context.Context;
import eu.maveniverse.maven.mima.context.Runtimes;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.eclipse.aether.DefaultRepositorySystemSession;
import org.eclipse.aether.RepositoryException;
import org.eclipse.aether.RepositorySystemSession;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.resolution.ArtifactDescriptorRequest;
import org.eclipse.aether.resolution.ArtifactDescriptorResult;
import org.eclipse.aether.resolution.DependencyRequest;
import org.eclipse.aether.util.artifact.ArtifactIdUtils;
import org.eclipse.aether.util.artifact.JavaScopes;
import org.eclipse.aether.util.filter.DependencyFilterUtils;
import org.eclipse.aether.util.repository.SimpleArtifactDescriptorPolicy;

/** The jars that Maven gives an application at run time, in Maven's order. */
record ClassPath(List<Path> entries) {

  private static final Workspace WORKSPACE = new Workspace();
  private static final Context MAVEN = Runtimes.INSTANCE.getRuntime().create(Build.settings());
  private static final Map<String, ClassPath> RESOLVED = new HashMap<>();

  /** Resolves the text of a pom. What the local repository lacks is downloaded. */
  static synchronized ClassPath of(String pom) {
    return RESOLVED.computeIfAbsent(pom, text -> resolve(text, List.of()));
  }

  /**
   * Resolves a pom together with all optional libraries of these modules, in the versions that the
   * pom manages.
   *
   * @param modules each {@code group:artifact:version}
   */
  static synchronized ClassPath withOptionalLibraries(String pom, List<String> modules) {
    return resolve(pom, modules);
  }

  /** Tells whether the name of a jar begins with this text. */
  boolean has(String jar) {
    return entries.stream().anyMatch(entry -> entry.getFileName().toString().startsWith(jar));
  }

  /** Returns the options that give a JVM this class path. */
  List<String> options() {
    return List.of("-cp", toString());
  }

  /** Returns the value for the option {@code -cp}. */
  @Override
  public String toString() {
    return entries.stream().map(Path::toString).collect(joining(File.pathSeparator));
  }

  private static ClassPath resolve(String pom, List<String> modules) {
    try {
      Path file = Files.writeString(Build.newFolder("pom").resolve("pom.xml"), pom);
      return new ClassPath(dependenciesOf(WORKSPACE.add(file), modules));
    } catch (IOException | RepositoryException e) {
      throw new IllegalStateException("cannot resolve\n" + pom, e);
    }
  }

  private static List<Path> dependenciesOf(Artifact application, List<String> modules)
      throws RepositoryException {
    DefaultRepositorySystemSession session =
        new DefaultRepositorySystemSession(MAVEN.repositorySystemSession())
            .setWorkspaceReader(WORKSPACE)
            // Otherwise a pom that cannot be read counts as one without dependencies.
            .setArtifactDescriptorPolicy(new SimpleArtifactDescriptorPolicy(false, false));
    ArtifactDescriptorResult pom = read(session, application);
    List<Dependency> dependencies = new ArrayList<>(pom.getDependencies());
    for (String module : modules) {
      read(session, new DefaultArtifact(module)).getDependencies().stream()
          .filter(each -> each.isOptional() || each.getScope().equals(JavaScopes.PROVIDED))
          .map(each -> withManagedVersion(each, pom).setScope(JavaScopes.COMPILE))
          .forEach(dependencies::add);
    }
    CollectRequest graph =
        new CollectRequest(dependencies, pom.getManagedDependencies(), MAVEN.remoteRepositories())
            .setRootArtifact(application);
    DependencyRequest request =
        new DependencyRequest(graph, DependencyFilterUtils.classpathFilter(JavaScopes.RUNTIME));
    return MAVEN
        .repositorySystem()
        .resolveDependencies(session, request)
        .getArtifactResults()
        .stream()
        .map(result -> result.getArtifact().getFile().toPath())
        .toList();
  }

  private static ArtifactDescriptorResult read(RepositorySystemSession session, Artifact artifact)
      throws RepositoryException {
    return MAVEN
        .repositorySystem()
        .readArtifactDescriptor(
            session, new ArtifactDescriptorRequest(artifact, MAVEN.remoteRepositories(), null));
  }

  private static Dependency withManagedVersion(Dependency library, ArtifactDescriptorResult pom) {
    return pom.getManagedDependencies().stream()
        .map(Dependency::getArtifact)
        .filter(managed -> ArtifactIdUtils.equalsVersionlessId(managed, library.getArtifact()))
        .findFirst()
        .map(library::setArtifact)
        .orElse(library);
  }
}
