package io.gossip.spring.cache;

import java.util.Set;
import java.util.function.Predicate;
import org.aopalliance.aop.Advice;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.AbstractCacheInvoker;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheResolver;

/**
 * Tells Spring's cache annotations from the code of the application. A cache gets the same calls
 * from both, so only the stack shows it.
 */
final class CacheCallers {

  private static final StackWalker STACK =
      StackWalker.getInstance(Set.of(StackWalker.Option.RETAIN_CLASS_REFERENCE), 12);

  /**
   * The methods of the application that may lie between Spring and the manager, such as a lambda.
   */
  private static final int MOST_HELPERS = 4;

  private CacheCallers() {}

  /** Returns whether the present {@code getCache} is for one call of an annotated method. */
  static boolean isResolver() {
    return isCalledBy(
        MOST_HELPERS,
        frame ->
            CacheResolver.class.isAssignableFrom(frame.getDeclaringClass())
                || (frame.getDeclaringClass() == CacheAspectSupport.class
                    && frame.getMethodName().equals("getCaches")));
  }

  /** Returns whether the present {@code put} comes from an annotation. */
  static boolean isAnnotation() {
    return isCalledBy(0, frame -> frame.getDeclaringClass() == AbstractCacheInvoker.class);
  }

  private static boolean isCalledBy(int between, Predicate<StackWalker.StackFrame> caller) {
    return STACK.walk(
        frames ->
            frames
                .filter(frame -> !passesOn(frame.getDeclaringClass()))
                .limit(between + 1L)
                .anyMatch(caller));
  }

  private static boolean passesOn(Class<?> type) {
    return type == CacheCallers.class
        || Advice.class.isAssignableFrom(type)
        || CacheManager.class.isAssignableFrom(type)
        || Cache.class.isAssignableFrom(type)
        || type.getName().startsWith("org.springframework.aop.")
        || type.getName().startsWith("java.");
  }
}
