package io.gossip.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Follows the links within the repository. */
class ManualLinksTest {

  private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
  private static final Set<String> GENERATED = Set.of(".git", "target", "node_modules");

  private static final Pattern CODE = Pattern.compile("(?ms)^```.*?^```");
  private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)\\s]+)\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)");
  private static final Pattern PATH = Pattern.compile("\\b(docs/[\\w/-]+\\.md(#[\\w-]+)?)");

  private record Link(Path from, Path folder, String target) {

    Path file() {
      return target.startsWith("#") ? from : folder.resolve(target.split("#", -1)[0]).normalize();
    }

    boolean leadsSomewhere() {
      int anchor = target.indexOf('#');
      return Files.exists(file())
          && (anchor < 0 || anchorsOf(file()).contains(target.substring(anchor + 1)));
    }
  }

  @Test
  void eachLinkOfAPageLeadsToAFileAndItsHeading() throws IOException {
    assertThat(files(".*\\.md").stream().flatMap(ManualLinksTest::linksOf))
        .hasSizeGreaterThan(100)
        .filteredOn(link -> !link.leadsSomewhere())
        .isEmpty();
  }

  @Test
  void eachPageThatCodeOrAnAlertNamesExists() throws IOException {
    assertThat(
            files(".*\\.(java|xml|yml|json|js|sh)").stream()
                .flatMap(file -> found(PATH, read(file)).map(path -> new Link(file, ROOT, path))))
        .isNotEmpty()
        .filteredOn(link -> !link.leadsSomewhere())
        .isEmpty();
  }

  @Test
  void indexListsEachPage() throws IOException {
    Path index = ROOT.resolve("docs/README.md");

    assertThat(files(".*\\.md"))
        .filteredOn(page -> page.startsWith(ROOT.resolve("docs")) && !page.equals(index))
        .isNotEmpty()
        .isSubsetOf(linksOf(index).map(Link::file).toList());
  }

  private static Stream<Link> linksOf(Path page) {
    Path folder = Objects.requireNonNull(page.getParent());
    return found(LINK, withoutCode(page)).map(target -> new Link(page, folder, target));
  }

  /** Returns the anchors as GitHub forms them. */
  private static List<String> anchorsOf(Path page) {
    return found(HEADING, withoutCode(page))
        .map(text -> text.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-'))
        .toList();
  }

  private static Stream<String> found(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(result -> result.group(1));
  }

  private static String withoutCode(Path page) {
    return CODE.matcher(read(page)).replaceAll("");
  }

  private static String read(Path file) {
    try {
      return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<Path> files(String names) throws IOException {
    List<Path> files = new ArrayList<>();
    Files.walkFileTree(
        ROOT,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            return GENERATED.contains(String.valueOf(folder.getFileName()))
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (String.valueOf(file.getFileName()).matches(names)) {
              files.add(file);
            }
            return FileVisitResult.CONTINUE;
          }
        });
    return files;
  }
}
