package io.gossip.spring.settings.inspection;

import io.gossip.spring.settings.binding.Inspection.Copy;
import java.lang.StackWalker.StackFrame;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindingPostProcessor;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.AbstractEnvironment;

/** Tells from the stack which kind of code looks up a property. */
final class ReadSite {

  private static final Set<String> SOURCES =
      Set.of(
          AbstractEnvironment.class.getName(),
          Binder.class.getName(),
          "dev.openfeature.sdk.OpenFeatureClient");
  private static final Pattern PASSES_ON =
      Pattern.compile(
          "java\\..*|.*SpringCGLIB.*|org\\.springframework\\.(core|boot|cglib|util|context\\.annotation)\\..*"
              + "|dev\\.openfeature\\..*|io\\.gossip\\.spring\\.flag\\.(FlagProperty|PropertyTree|GossipFlagProvider)");

  private static final Pattern LISTS_ALL =
      Pattern.compile(
          "org\\.springframework\\..*\\.(ContextRefresher\\.extract|EnvironmentEndpoint\\..*)");
  private static final int MOST_FRAMES = 24;

  private ReadSite() {}

  /**
   * Returns whether a refresh or the env endpoint goes through all keys, which is no use of them.
   */
  static boolean isListing() {
    return StackWalker.getInstance()
        .walk(frames ->
            frames
                .limit(MOST_FRAMES)
                .map(frame -> frame.getClassName() + "." + frame.getMethodName())
                .anyMatch(LISTS_ALL.asMatchPredicate()));
  }

  /**
   * Judges the look-up that this thread is making. A constructor, a method that creates a bean and
   * the annotation of a listener run once. {@code @Value} depends on the scope of its bean.
   */
  static Copy current() {
    List<StackFrame> stack = StackWalker.getInstance().walk(Stream::toList);
    String binder = ConfigurationPropertiesBindingPostProcessor.class.getName();
    if (stack.stream().anyMatch(frame -> frame.getClassName().equals(binder))) {
      return Copy.NOT_FOUND;
    }
    return isForAnnotation(stack) || isInCreation(stack) ? Copy.LIKELY : Copy.POSSIBLE;
  }

  private static boolean isForAnnotation(List<StackFrame> stack) {
    return stack.stream()
        .map(StackFrame::getMethodName)
        .dropWhile(method -> !method.equals("resolveEmbeddedValue"))
        .skip(1)
        .limit(1)
        .anyMatch(caller -> !caller.equals("doResolveDependency"));
  }

  /** Returns whether the bean factory itself has called the reader. */
  private static boolean isInCreation(List<StackFrame> stack) {
    List<String> callers =
        stack.stream()
            .map(StackFrame::getClassName)
            .dropWhile(type -> !SOURCES.contains(type))
            .filter(PASSES_ON.asMatchPredicate().negate())
            .limit(2)
            .toList();
    return callers.size() == 2
        && !callers.get(0).startsWith("org.springframework.")
        && callers.get(1).startsWith("org.springframework.beans.");
  }
}
