package io.gossip.spring.support.isolation;

import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.boot.origin.OriginTrackedResource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;

/**
 * Recognizes the resources of tests by the folders in which build tools put them. In doubt a file
 * belongs to the application, because the seeds of a test are joined.
 */
final class TestFolders {

  /** The ends of entries of the class path. Each has the name of the source set as its group. */
  private static final List<Pattern> LAYOUTS =
      List.of(
          Pattern.compile("/([^/]+)-classes/$"), // Maven and sbt
          Pattern.compile("/(?:resources|bin)/([^/]+)/$"), // Gradle and Eclipse
          Pattern.compile("/out/([^/]+)/[^/]+/$"), // IntelliJ
          Pattern.compile("/src/([^/]+)/resources/$"),
          Pattern.compile("-(tests|test-fixtures)\\.jar!/$"));

  /** A word of names such as {@code test}, {@code integrationTest} or {@code it}. */
  private static final Pattern TEST_WORD =
      Pattern.compile("(?:(?<![A-Za-z])(?:tests?|it|e2e)|Tests?)(?![a-z])");

  private TestFolders() {}

  static boolean contain(Resource file) {
    try {
      String root = root(file instanceof OriginTrackedResource found ? found.getResource() : file);
      return LAYOUTS.stream()
          .map(layout -> layout.matcher(root))
          .filter(Matcher::find)
          .anyMatch(layout -> TEST_WORD.matcher(layout.group(1)).find());
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns the entry of the class path that has this file, or else its folder. */
  private static String root(Resource file) throws IOException {
    String path = file.getURL().getPath();
    int depth = file instanceof ClassPathResource entry ? entry.getPath().split("/", -1).length : 1;
    int end = path.length();
    for (int i = 0; i < depth; i++) {
      end = path.lastIndexOf('/', end - 1);
    }
    return path.substring(0, end + 1);
  }
}
