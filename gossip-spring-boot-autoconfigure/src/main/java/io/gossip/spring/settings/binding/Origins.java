package io.gossip.spring.settings.binding;

import java.util.List;
import java.util.stream.Stream;
import org.springframework.util.ClassUtils;

/** Tells the classes of one project from those of its libraries. */
public final class Origins {

  private Origins() {}

  /** Returns whether the packages of two classes begin alike, as with {@code com.example}. */
  public static boolean areOfOneProject(String className, String otherClassName) {
    List<String> one = domainOf(className);
    List<String> other = domainOf(otherClassName);
    int length = Math.min(one.size(), other.size());
    return one.subList(0, length).equals(other.subList(0, length));
  }

  private static List<String> domainOf(String className) {
    return Stream.of(ClassUtils.getPackageName(className).split("\\.", -1)).limit(2).toList();
  }
}
