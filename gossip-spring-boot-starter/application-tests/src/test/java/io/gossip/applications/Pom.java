package io.gossip.applications;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The pom of an application as the manual describes it: Spring Boot's parent, Spring Cloud's BOM
 * and some dependencies.
 *
 * @param dependencies each {@code group:artifact}, or {@code group:artifact:version}
 * @param exclusions each {@code group:artifact}, where a part may be {@code *}
 * @param properties each {@code name=value}
 */
record Pom(
    String springBoot,
    @Nullable String springCloud,
    List<String> dependencies,
    List<String> exclusions,
    List<String> properties) {

  static final String STARTER = "io.gossip:gossip-spring-boot-starter:" + Build.VERSION;

  /** It could not be resolved in the version of Spring Cloud's BOM. */
  static final String FEIGN_JDK_CLIENT = "io.github.openfeign:feign-java11:13.13";

  /** Returns the coordinates of {@code spring-boot-starter-<name>}. */
  static String boot(String name) {
    return "org.springframework.boot:spring-boot-starter-" + name;
  }

  /** Returns the coordinates of {@code spring-cloud-starter-<name>}. */
  static String cloud(String name) {
    return "org.springframework.cloud:spring-cloud-starter-" + name;
  }

  /** Returns a pom with the versions of Spring Boot and Spring Cloud that this build uses. */
  static Pom of(String... dependencies) {
    return new Pom(
        Build.SPRING_BOOT, Build.SPRING_CLOUD, List.of(dependencies), List.of(), List.of());
  }

  Pom with(String... more) {
    return new Pom(springBoot, springCloud, plus(dependencies, more), exclusions, properties);
  }

  /** Returns a pom that excludes these from each of its dependencies. */
  Pom without(String... excluded) {
    return new Pom(springBoot, springCloud, dependencies, plus(exclusions, excluded), properties);
  }

  Pom withSpring(String bootVersion, String cloudVersion) {
    return new Pom(bootVersion, cloudVersion, dependencies, exclusions, properties);
  }

  /** Returns a pom without Spring Cloud's BOM, in which the starter decides on that version. */
  Pom withSpringBootAlone(String bootVersion) {
    return new Pom(bootVersion, null, dependencies, exclusions, properties);
  }

  /** Returns a pom that sets a property of Spring Boot's parent, such as {@code netty.version}. */
  Pom withProperty(String name, String value) {
    return new Pom(
        springBoot, springCloud, dependencies, exclusions, plus(properties, name + "=" + value));
  }

  ClassPath classPath() {
    return ClassPath.of(xml());
  }

  String xml() {
    return """
    <project xmlns="http://maven.apache.org/POM/4.0.0">
      <modelVersion>4.0.0</modelVersion>
      <parent>%s</parent>
      <groupId>example</groupId>
      <artifactId>application</artifactId>
      <version>1</version>
      <properties>%s</properties>
      <dependencyManagement>
        <dependencies>%s</dependencies>
      </dependencyManagement>
      <dependencies>
    %s
      </dependencies>
    </project>
    """
        .formatted(
            coordinates("org.springframework.boot:spring-boot-starter-parent:" + springBoot),
            properties.stream().map(Pom::property).collect(joining()),
            springCloud == null
                ? ""
                : bom("org.springframework.cloud:spring-cloud-dependencies:" + springCloud),
            dependencies.stream().map(this::dependency).collect(joining("\n")));
  }

  private String dependency(String dependency) {
    String excluded =
        exclusions.stream().map(each -> element("exclusion", coordinates(each))).collect(joining());
    return element("dependency", coordinates(dependency) + element("exclusions", excluded));
  }

  private static String bom(String bom) {
    return element("dependency", coordinates(bom) + "<type>pom</type><scope>import</scope>");
  }

  private static String coordinates(String text) {
    String[] parts = text.split(":", 3);
    return element("groupId", parts[0])
        + element("artifactId", parts[1])
        + (parts.length == 3 ? element("version", parts[2]) : "");
  }

  private static String property(String text) {
    String[] parts = text.split("=", 2);
    return element(parts[0], parts[1]);
  }

  private static String element(String name, String content) {
    return "<%s>%s</%s>".formatted(name, content, name);
  }

  private static List<String> plus(List<String> list, String... more) {
    return Stream.concat(list.stream(), Stream.of(more)).toList();
  }
}
