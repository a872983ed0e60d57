package io.gossip.spring.settings.inspection;

import io.gossip.spring.settings.inspection.MethodCalls.Call;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the work that callers leave in a bean, and that one of its scheduled methods does later.
 */
final class CollectedJobs {

  private static final Pattern FILLS = Pattern.compile("java\\.util\\..*\\.(add|offer|put|push).*");
  private static final Pattern EMPTIES =
      Pattern.compile("java\\.util\\..*\\.(poll.*|take|drainTo|clear|remove)");

  private static final Pattern FILLS_MAP =
      Pattern.compile("java\\.util\\..*Map\\.(put|merge|compute).*");
  private static final Pattern READS_MAP =
      Pattern.compile("java\\.util\\..*Map\\.(forEach|entrySet|keySet|values|copyOf|<init>)");

  private CollectedJobs() {}

  /** Returns the collections and maps with such work, unless the class has a destroy method. */
  static List<Field> lostWith(Class<?> type) {
    Predicate<Method> isScheduled = method -> method.isAnnotationPresent(Scheduled.class);
    List<Field> emptied = fieldsOf(type, isScheduled, EMPTIES);
    if (emptied.isEmpty()
        || !MethodCalls.withInherited(
                type, MethodCalls.DESTRUCTION, "destroy", "close", "shutdown", "stop")
            .isEmpty()) {
      return List.of();
    }
    Predicate<Method> isForCallers =
        isScheduled.negate().and(method -> !Modifier.isPrivate(method.getModifiers()));
    Stream<Field> collections =
        fieldsOf(type, isForCallers.and(method -> method.getParameterCount() > 0), FILLS).stream()
            .filter(field -> Collection.class.isAssignableFrom(field.getType()));
    // A cache returns what it stores, and its schedule clears it unread or loads it again.
    List<Field> reloaded = fieldsOf(type, isScheduled, FILLS_MAP);
    Stream<Field> maps =
        fieldsOf(type, isForCallers.and(method -> method.getReturnType() == void.class), FILLS_MAP)
            .stream()
            .filter(
                field -> Map.class.isAssignableFrom(field.getType()) && !reloaded.contains(field))
            .filter(fieldsOf(type, isScheduled, READS_MAP)::contains);
    return Stream.concat(collections, maps).filter(emptied::contains).toList();
  }

  /** Returns the fields that are read by those of the methods that make such a call. */
  private static List<Field> fieldsOf(Class<?> type, Predicate<Method> methods, Pattern use) {
    return Stream.of(ReflectionUtils.getAllDeclaredMethods(type))
        .filter(methods)
        .map(method -> MethodCalls.withInherited(type, method.getName()))
        .filter(calls -> SideEffects.has(calls, use))
        .flatMap(Set::stream)
        .filter(Call::isField)
        .flatMap(read -> Stream.ofNullable(ReflectionUtils.findField(type, read.method())))
        .toList();
  }
}
