package io.gossip.applications;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.w3c.dom.Document;

/** Builds a release as its page says, in a copy of the sources and with a throw-away key. */
@Tag("slow")
@Tag("release")
class ReleaseTest {

  private static final String VERSION = "99.0.0";
  private static final String URL = "https://example.org/gossip";
  private static final ManualPage PAGE = ManualPage.read("docs/contributing/RELEASING.md");

  private static final List<String> PUBLISHED =
      List.of(
          "gossip-core",
          "gossip-spring-boot-autoconfigure",
          "gossip-spring-boot-starter",
          "gossip-spring-boot-starter-test");

  @TempDir static Path folder;

  /** The unpacked bundle. */
  private static Path repository;

  @BeforeAll
  static void buildBundle() throws Exception {
    Commands.assumeInstalled("gpg", "mvn");
    shell(
        """
        mkdir -m 700 keys sources repository
        gpg --batch --passphrase '' --quick-generate-key maintainer@example.org ed25519 sign 1d
        KEY=maintainer@example.org EMAIL=maintainer@example.org MAINTAINER='A & B'
        VERSION=%s URL=%s
        tar -c -C '%s' --exclude=.git --exclude=target . | tar -x -C sources
        cd sources
        %s
        cd ../repository
        jar -xf ../sources/target/release/gossip-$VERSION-bundle.zip
        """
            .formatted(VERSION, URL, Build.ROOT, PAGE.firstExample("sh")));
    repository = folder.resolve("repository");
  }

  @AfterAll
  static void stopAgent() throws Exception {
    shell("[ ! -d keys ] || gpgconf --kill gpg-agent");
  }

  @Test
  void bundleHasThePublishedModulesAndNoOther() throws IOException {
    try (Stream<Path> files = Files.walk(repository)) {
      assertThat(files.filter(Files::isRegularFile).map(Path::getParent).distinct())
          .containsExactlyInAnyOrderElementsOf(
              PUBLISHED.stream().map(module -> file(module, ".pom").getParent()).toList());
    }
  }

  @ParameterizedTest
  @FieldSource("PUBLISHED")
  void eachFileHasASignatureAndChecksums(String module) throws Exception {
    List<Path> files;
    try (Stream<Path> all = Files.list(file(module, ".pom").getParent())) {
      files = all.filter(each -> !each.toString().matches(".*\\.(asc|md5|sha1)")).toList();
    }
    assertThat(files)
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(".pom", ".jar", "-sources.jar", "-javadoc.jar")
                .map(ending -> file(module, ending))
                .toList());
    for (Path file : files) {
      shell("gpg --verify '%s.asc' '%s'".formatted(file, file));
      assertThat(Path.of(file + ".md5")).hasContent(checksum("MD5", file));
      assertThat(Path.of(file + ".sha1")).hasContent(checksum("SHA-1", file));
    }
  }

  @ParameterizedTest
  @FieldSource("PUBLISHED")
  void pomIsCompleteWithoutAParent(String module) throws Exception {
    Path file = file(module, ".pom");
    Document pom = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile());

    assertThat(file).content().doesNotContain("${", "SNAPSHOT", "<parent>", "<repositories>");
    for (String element :
        List.of(
            "groupId", "name", "description", "licenses/license/name", "licenses/license/url")) {
      assertThat(text(pom, element)).as(element).isNotBlank();
    }
    assertThat(text(pom, "version")).isEqualTo(VERSION);
    assertThat(text(pom, "url")).isEqualTo(URL);
    assertThat(text(pom, "scm/url")).isEqualTo(URL);
    assertThat(text(pom, "scm/connection")).isEqualTo("scm:git:" + URL + ".git");
    assertThat(text(pom, "scm/developerConnection")).isEqualTo("scm:git:" + URL + ".git");
    assertThat(text(pom, "developers/developer/name")).isEqualTo("A & B");
    assertThat(text(pom, "developers/developer/email")).isEqualTo("maintainer@example.org");
  }

  @Test
  void sourcesAndJavadocHaveThePublicTypes() throws IOException {
    assertHas(file("gossip-core", "-sources.jar"), "io/gossip/GossipNode.java");
    assertHas(file("gossip-core", "-javadoc.jar"), "io/gossip/GossipNode.html");
    String spring = "gossip-spring-boot-autoconfigure";
    assertHas(file(spring, "-sources.jar"), "io/gossip/spring/GossipProperties.java");
    assertHas(file(spring, "-javadoc.jar"), "io/gossip/spring/GossipProperties.html");
  }

  @Test
  void applicationForGettingStartedBuildsFromTheBundleAndCallsAService() throws Exception {
    ManualPage page = ManualPage.read("docs/guide/GETTING-STARTED.md");
    String repositories =
        PAGE.firstExample("xml").replaceFirst("file:[^<]*", repository.toUri().toString());
    Path sources = Files.createDirectories(folder.resolve("shop/src/main/java/shop"));
    Files.writeString(sources.resolve("Application.java"), page.firstExample("java"));
    Files.writeString(
        folder.resolve("shop/pom.xml"),
        page.firstExample("xml")
            .replace(Build.VERSION, VERSION)
            .replace("</project>", repositories + "</project>"));

    shell("cd shop && mvn -B -q --strict-checksums -Dmaven.repo.local=../empty package");

    Application application =
        new Application(
            "org.springframework.boot.loader.launch.JarLauncher",
            folder.resolve("shop/target/shop-1.jar"),
            new ClassPath(List.of()));
    try (ApplicationProcess stock = application.start("stock").awaitStarted();
        ApplicationProcess shop = application.start("shop", stock.asSeed())) {
      shop.awaitThat(() -> assertThat(shop.get("/order")).isEqualTo("42 in stock"));
    }
  }

  private static Path file(String module, String ending) {
    return repository.resolve(
        Path.of("io/gossip", module, VERSION, module + "-" + VERSION + ending));
  }

  private static String checksum(String algorithm, Path file) throws Exception {
    return HexFormat.of()
        .formatHex(MessageDigest.getInstance(algorithm).digest(Files.readAllBytes(file)));
  }

  private static String text(Document pom, String path) throws Exception {
    return XPathFactory.newInstance().newXPath().evaluate("/project/" + path, pom);
  }

  private static void assertHas(Path jar, String entry) throws IOException {
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      assertThat(zip.stream())
          .as("%s", jar)
          .anyMatch(each -> each.getName().endsWith(entry), entry);
    }
  }

  /** Runs commands that may take minutes, with the keys of this test alone. */
  private static void shell(String script) throws IOException, InterruptedException {
    Path log = Build.newFolder("release").resolve("output.log");
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-ec", script)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    builder.environment().put("GNUPGHOME", folder.resolve("keys").toString());
    Process shell = builder.start();
    try {
      shell.getOutputStream().close();
      assertThat(shell.waitFor(20, TimeUnit.MINUTES) && shell.exitValue() == 0)
          .withFailMessage("%s failed, and printed%n%s", script, Files.readString(log))
          .isTrue();
    } finally {
      shell.descendants().forEach(ProcessHandle::destroyForcibly);
      shell.destroyForcibly();
    }
  }
}
