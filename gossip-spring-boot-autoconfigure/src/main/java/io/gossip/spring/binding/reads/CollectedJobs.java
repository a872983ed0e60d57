package io.gossip.spring.binding.reads;

import io.gossip.spring.binding.reads.MethodCalls.Call;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the work that callers leave in a bean, and that one of its scheduled methods does later.
 */
public final class CollectedJobs {

  private static final Pattern FILLS = Pattern.compile("java\\.util\\..*\\.(add|offer|put|push).*");
  private static final Pattern EMPTIES =
      Pattern.compile("java\\.util\\..*\\.(poll.*|take|drainTo|clear|remove)");

  private CollectedJobs() {}

  /**
   * Returns the collections with such work, unless the class has a destroy method. Maps are mostly
   * caches, and do not count.
   */
  public static List<Field> lostWith(Class<?> type) {
    List<Field> emptied =
        collections(type, method -> method.isAnnotationPresent(Scheduled.class), EMPTIES);
    if (emptied.isEmpty()
        || !MethodCalls.withInherited(
                type, MethodCalls.DESTRUCTION, "destroy", "close", "shutdown", "stop")
            .isEmpty()) {
      return List.of();
    }
    return collections(
            type,
            method -> method.getParameterCount() > 0 && !Modifier.isPrivate(method.getModifiers()),
            FILLS)
        .stream()
        .filter(emptied::contains)
        .toList();
  }

  private static List<Field> collections(Class<?> type, Predicate<Method> methods, Pattern use) {
    return Stream.of(ReflectionUtils.getAllDeclaredMethods(type))
        .filter(methods)
        .map(method -> MethodCalls.withInherited(type, method.getName()))
        .filter(calls -> SideEffects.has(calls, use))
        .flatMap(Set::stream)
        .filter(Call::isField)
        .flatMap(read -> Stream.ofNullable(ReflectionUtils.findField(type, read.method())))
        .filter(field -> Collection.class.isAssignableFrom(field.getType()))
        .toList();
  }
}
