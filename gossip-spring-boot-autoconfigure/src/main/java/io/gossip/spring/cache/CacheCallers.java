package io.gossip.spring.cache;

import java.util.Set;
import org.aopalliance.aop.Advice;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.AbstractCacheInvoker;
import org.springframework.cache.interceptor.CacheResolver;

/**
 * Tells Spring's cache annotations from the code of the application. A cache gets the same calls
 * from both, so only the stack shows it.
 */
final class CacheCallers {

  private static final StackWalker STACK =
      StackWalker.getInstance(Set.of(StackWalker.Option.RETAIN_CLASS_REFERENCE), 12);

  private CacheCallers() {}

  /** Returns whether the present {@code getCache} is for one call of an annotated method. */
  static boolean isResolver() {
    return isCalledBy(CacheResolver.class);
  }

  /** Returns whether the present {@code put} comes from an annotation. */
  static boolean isAnnotation() {
    return isCalledBy(AbstractCacheInvoker.class);
  }

  private static boolean isCalledBy(Class<?> caller) {
    return STACK.walk(
        frames ->
            frames
                .map(StackWalker.StackFrame::getDeclaringClass)
                .filter(type -> caller.isAssignableFrom(type) || !passesOn(type))
                .findFirst()
                .filter(caller::isAssignableFrom)
                .isPresent());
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
